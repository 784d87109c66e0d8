import {transact} from '#core'
import {type JobRunner, renewKeys} from '#services/jobs'
import {derivedOf, type OfficialRow} from './official/official-row.ts'
import {overwriteRows} from './official/official-write.store.ts'
import {linkHolders, numbersWithCommas} from './position/position.store.ts'
import {derivedOf as keysOfPosition} from './position/position.ts'
import type {OfficialTable} from './tables.ts'

/** Recalculates an official's sort and search keys. The retirement date is kept, because HR may have corrected it. */
const keysOfOfficial = (row: OfficialTable) => ({
  ...derivedOf(row as OfficialRow, row.formerNames),
  retiresOn: row.retiresOn,
})

export const renewPersonnelKeys: JobRunner = async (deps, run) => {
  const officials = await renewKeys(deps, run, 'official', keysOfOfficial, overwriteRows)
  const positions = await renewKeys(deps, run, 'position', keysOfPosition)
  const numbers = await numbersWithCommas(deps.db)
  // Earlier releases treated position number 9,001 as different from 9001, which left its holder unlinked.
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
