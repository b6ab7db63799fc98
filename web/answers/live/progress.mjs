// The reader's progress. The laboratory uses the same store (viz/app/student/student_work.cpp).

// Adds `key` to what is done, and returns all of that.
export function progress(key = '') {
  try {
    const read = (/** @type {string} */ name) => localStorage.getItem(`raftarium.${name}`) ?? '';
    const done = new Set(`${read('lessons')} ${key}`.trim().split(' '));
    if (key) localStorage.setItem('raftarium.lessons', [...done].join(' '));
    const student = read('student');
    return [...done, ...`${read(`read by ${student}`)} ${read(`done by ${student}`)}`.split(' ')];
  } catch {
    return []; // this frame has no storage
  }
}
