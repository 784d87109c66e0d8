import {transact} from '#core'
import {type JobRunner, renewKeys} from '#services/jobs'
import {derivedOf, type OfficialRow} from './official/official-row.ts'
import {overwriteRows} from './official/official-write.store.ts'
import {linkHolders, numbersWithCommas} from './position/position.store.ts'
import {derivedOf as keysOfPosition} from './position/position.ts'
import type {OfficialTable} from './tables.ts'

/** The day of retirement stays, as HR may have corrected it. */
const keysOfOfficial = (row: OfficialTable) => ({
  ...derivedOf(row as OfficialRow, row.formerNames),
  retiresOn: row.retiresOn,
})

export const renewPersonnelKeys: JobRunner = async (deps, run) => {
  const officials = await renewKeys(deps, run, 'official', keysOfOfficial, overwriteRows)
  const positions = await renewKeys(deps, run, 'position', keysOfPosition)
  const numbers = await numbersWithCommas(deps.db)
  // earlier versions took 9,001 for another number than 9001, and left its holder without his post
  if (numbers.length > 0 && !run.signal.aborted)
    await transact(deps, run.caller, async (tx) => {
      await linkHolders(tx.db, numbers)
      tx.record({
        type: 'jobs.keys.renewed',
        subject: 'Job',
        subjectId: run.id,
        unitId: null,
        after: {rows: numbers.length},
      })
    })
  return run.signal.aborted ? null : {rows: officials + positions}
}
