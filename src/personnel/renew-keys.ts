import type {JobRunner} from '../platform/jobs/index.ts'
import {renewKeys} from '../platform/renew-keys.ts'
import {derivedOf, type OfficialRow} from './official/official-row.ts'
import {overwriteRows} from './official/official-write.store.ts'
import {derivedOf as keysOfPosition} from './position/position.ts'
import type {OfficialTable} from './tables.ts'

/** The day of retirement stays, as HR may have corrected it. */
const keysOfOfficial = (row: OfficialTable) => ({
  ...derivedOf(row as OfficialRow, row.formerNames),
  retiresOn: row.retiresOn,
})

export const renewPersonnelKeys: JobRunner = async (parts, run) => {
  const officials = await renewKeys(parts, run, 'official', keysOfOfficial, overwriteRows)
  const positions = await renewKeys(parts, run, 'position', keysOfPosition)
  return run.signal.aborted ? null : {rows: officials + positions}
}
