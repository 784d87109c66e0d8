// Preloaded into the CLI process. Kills the process just before the second step of a compliance check commits its
// writes.
import {DatabaseSync} from 'node:sqlite'

const {exec} = DatabaseSync.prototype
const cursors = new Set<unknown>()

DatabaseSync.prototype.exec = function (statement) {
  if (statement === 'commit') {
    for (const {last_id} of this.prepare('select last_id from check_cursor').all()) cursors.add(last_id)
    if (cursors.size === 2) process.kill(process.pid, 'SIGKILL')
  }
  exec.call(this, statement)
}
