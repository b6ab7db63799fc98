// Lab: uses the page like a person, by pointer, touch and keys. Reads its state from window.raftarium.

const patienceMs = 60_000; // for one condition; software rendering on a busy machine draws few pictures a second
const doubleClickMs = 500;
const samePlace = 24; // pixels between two clicks that may count as a double click
const gliding = /^(member|cut|heal)\.\d/; // regions that move, or are covered, while the servers change places

export class Lab {
  constructor(page, origin) {
    this.page = page;
    this.origin = origin;
    this.clicked = { x: -1000, y: -1000, at: 0 };
  }

  // Opens the page with this query. With `stops`, playing pauses at moments that the scenario explains.
  async open(query = '', { stops = false } = {}) {
    const url = new URL(this.origin + query);
    if (url.search && !stops) url.searchParams.set('nonstop', '');
    await this.page.goto(url.href);
    await this.ready();
    return this;
  }

  async ready() {
    await this.#poll('window.raftarium !== undefined');
  }

  frame() {
    return this.page.evaluate(() => window.raftarium.frame().frame);
  }

  view() {
    return this.page.evaluate(() => window.raftarium.frame().view);
  }

  regions() {
    return this.page.evaluate(() => window.raftarium.regions());
  }

  // Waits until `holds({frame, view, regions, wanted})`, which runs in the page, is true, and returns its result.
  async until(what, holds, wanted, ms = patienceMs) {
    const facts = '{ ...raftarium.frame(), regions: raftarium.regions(), wanted }';
    const test = `((wanted) => (${holds})(${facts}))(${JSON.stringify(wanted ?? null)})`;
    try {
      return await this.#poll(test, ms);
    } catch (error) {
      const { time_us: time, event, members } = await this.frame();
      const state = members.map((m) => `S${m.id} ${m.process} ${m.role} term ${m.term}`).join(', ');
      const view = JSON.stringify(await this.view());
      const message = `waited in vain until ${what}; at ${time} us, event ${event}: ${state}; ${view}`;
      throw new Error(message, { cause: error });
    }
  }

  // Polls from outside, because the page's Content-Security-Policy forbids waitForFunction() to evaluate code in it.
  async #poll(expression, ms = patienceMs) {
    for (const end = Date.now() + ms; ;) {
      const value = await this.page.evaluate(expression);
      if (value) return value;
      if (Date.now() > end) throw new Error(`${expression} stayed ${value}`);
      await this.page.waitForTimeout(40);
    }
  }

  leader(above = 0) {
    return this.until(`there is a leader of a term above ${above}`, ({ frame, wanted }) =>
      frame.members.find((m) => m.role === 'leader' && m.process === 'running' && m.term > wanted), above);
  }

  member(id) {
    return this.frame().then((frame) => frame.members.find((m) => m.id === id));
  }

  // Waits for a region and returns its middle.
  async place(name) {
    if (gliding.test(name)) await this.until('the stage is at rest', ({ view }) => view.playing || view.settled);
    const [x, y, width, height] = await this.until(`there is a region ${name}`, ({ view, regions, wanted }) =>
      view.drawn && regions[wanted], name);
    return { x: x + width / 2, y: y + height / 2 };
  }

  // Waits if this click could count as the second half of a double click.
  async #single(x, y) {
    const { x: lastX, y: lastY, at } = this.clicked;
    const rest = Math.hypot(x - lastX, y - lastY) < samePlace ? at + doubleClickMs - Date.now() : 0;
    if (rest > 0) await this.page.waitForTimeout(rest);
    this.clicked = { x, y, at: Date.now() };
  }

  async click(name, options) {
    const { x, y } = await this.place(name);
    await this.#single(x, y);
    await this.page.mouse.click(x, y, options);
  }

  async tap(name) {
    const { x, y } = await this.place(name);
    await this.#single(x, y);
    await this.page.touchscreen.tap(x, y);
  }

  press(key) {
    return this.page.keyboard.press(key);
  }

  async pause() {
    if (!(await this.view()).playing) return;
    await this.click('transport.play');
    await this.until('it is paused', ({ view }) => !view.playing);
  }

  async play() {
    if ((await this.view()).playing) return;
    await this.click('transport.play');
    await this.until('it plays', ({ view }) => view.playing);
  }

  // Waits until no more pictures are due, and returns how many have been drawn.
  async settled() {
    await this.until('it has settled', ({ view }) => view.settled);
    await this.page.evaluate(async () => {
      for (let asked = 0; asked < 2; asked += 1) await new Promise((drawn) => requestAnimationFrame(drawn));
    });
    return (await this.view()).pictures;
  }

  // Searches the open gallery for these words and opens the result.
  async choose(words, card) {
    await this.click('gallery.field');
    await this.press('Control+a');
    await this.page.keyboard.type(words);
    await this.until('it is found', ({ view, regions, wanted }) =>
      view.search === wanted.words && view.settled && regions[wanted.card], { words, card });
    await this.click(card);
  }

  // Waits until the page has sent this sentence to screen readers.
  told(sentence) {
    return this.page.locator('#told p', { hasText: sentence }).first().waitFor({ state: 'attached' });
  }

  // Returns a stroke across the stage that separates `group` from all others.
  async strokeAround(group) {
    const { members } = await this.frame();
    const centre = async (ids) => {
      const places = await Promise.all(ids.map((id) => this.place(`member.${id}`)));
      const mean = (axis) => places.reduce((sum, place) => sum + place[axis], 0) / places.length;
      return { x: mean('x'), y: mean('y') };
    };
    const inside = await centre(group);
    const outside = await centre(members.map((m) => m.id).filter((id) => !group.includes(id)));
    const middle = { x: (inside.x + outside.x) / 2, y: (inside.y + outside.y) / 2 };
    const length = Math.hypot(outside.x - inside.x, outside.y - inside.y);
    const along = { x: -(outside.y - inside.y) / length, y: (outside.x - inside.x) / length };
    const [left, top, width, height] = (await this.regions()).stage;
    // Extend the stroke to both edges of the stage.
    const reach = (sign) => {
      let far = 0;
      const at = (d) => ({ x: middle.x + sign * along.x * d, y: middle.y + sign * along.y * d });
      for (let d = 0; d < 2000; d += 5) {
        const p = at(d);
        if (p.x < left + 6 || p.x > left + width - 6 || p.y < top + 6 || p.y > top + height - 6) break;
        far = d;
      }
      return at(far);
    };
    return [reach(1), middle, reach(-1)];
  }

  async draw(points) {
    const { mouse } = this.page;
    await mouse.move(points[0].x, points[0].y);
    await mouse.down();
    for (const { x, y } of points.slice(1)) await mouse.move(x, y, { steps: 8 });
    await mouse.up();
  }
}
