import {transact} from '#core'
import {type JobRunner, rebuildDerivedKeys} from '#services/jobs'
import {deriveOfficialColumns, type OfficialRow} from './official/official-row.ts'
import {updateOfficialRows} from './official/official-write.store.ts'
import {linkPositionHolders, listPositionNumbersWithCommas} from './position/position.store.ts'
import {derivePositionColumns} from './position/position.ts'
import type {OfficialTable} from './tables.ts'

/** Recalculates an official's sort and search keys. The retirement date is kept, because HR may have corrected it. */
const keysOfOfficial = (row: OfficialTable) => ({
  ...deriveOfficialColumns(row as OfficialRow, row.formerNames),
  retiresOn: row.retiresOn,
})

export const rebuildPersonnelSearchKeys: JobRunner = async (deps, run) => {
  const officials = await rebuildDerivedKeys(deps, run, 'official', keysOfOfficial, updateOfficialRows)
  const positions = await rebuildDerivedKeys(deps, run, 'position', derivePositionColumns)
  const numbers = await listPositionNumbersWithCommas(deps.db)
  // Link officials to their positions again where the position number contains a comma. Earlier releases treated
  // '9,001' and '9001' as different numbers, and so missed these links.
  if (numbers.length > 0 && !run.signal.aborted)
    await transact(deps, run.caller, async (tx) => {
      await linkPositionHolders(tx.db, numbers)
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
