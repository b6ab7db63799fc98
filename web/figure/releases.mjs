// Earlier releases, oldest first: the newest scenario version of each, and the mark in the names of its former copies.
// engine/world/classroom/catalog/former.cpp has the same table.
export const releases = [{ version: 6, mark: '' }, { version: 7, mark: '.4' }];
