// The reader's progress. The laboratory stores it in the student's record (viz/app/student/student_record.h), and takes
// over what these pages leave under "lessons".

// Adds `key` to what is done, and returns all of that.
export function progress(key = '') {
  try {
    const read = (/** @type {string} */ name) => localStorage.getItem(`raftarium.${name}`) ?? '';
    const done = new Set(`${read('lessons')} ${key}`.trim().split(' '));
    if (key) localStorage.setItem('raftarium.lessons', [...done].join(' '));
    const student = read('student');
    const recorded = read(`record of ${student}`).split('\n').slice(1, 3);
    // The last two are not migrated until the laboratory is opened.
    return [...done, ...[...recorded, read(`read by ${student}`), read(`done by ${student}`)].join(' ').split(' ')];
  } catch {
    return []; // this frame has no storage
  }
}
