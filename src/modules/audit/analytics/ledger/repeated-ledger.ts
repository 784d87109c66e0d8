// Asks before an engagement gets the same ledger twice. A withdrawn ledger does not count, because importing its file
// again is the way to undo a withdrawal.
import type {Deps} from '#core'
import type {Message} from '#lib'
import {loadComparableFileHashes} from '#services/files'
import type {Ctx} from '#web'
import {ledgers} from './ledger.store.ts'
import type {LedgerTable} from './tables.ts'

const listLedgersInUse = ({db}: Deps, {state}: Ctx, engagementId: string) =>
  ledgers
    .all(db, state.caller.ability)
    .where('engagementId', '=', engagementId)
    .where('state', '<>', 'withdrawn')
    .orderBy('id')
    .execute()

/** Returns a question if the uploaded file is already one of the engagement's ledgers. */
export async function askAboutRepeatedFile(deps: Deps, ctx: Ctx, engagementId: string): Promise<Message[]> {
  const upload = ctx.state.uploads.find(({field}) => field === 'file')
  if (!upload) return []
  for (const {id, title, fileHash} of await listLedgersInUse(deps, ctx, engagementId)) {
    // A ledger has no `fileHash` until its file has been read.
    const hashes = fileHash
      ? new Set([fileHash])
      : await loadComparableFileHashes(deps.db, {subject: 'Ledger', ids: [id], keys: deps.keys}, [upload])
    if (hashes.has(upload.content.sha256)) return [{key: 'ledger.repeated.file', values: {title}}]
  }
  return []
}

/** Returns a question if a confirmed ledger has the same rows from a different file, such as one saved again. */
export async function askAboutRepeatedRows(deps: Deps, ctx: Ctx, ledger: LedgerTable): Promise<Message[]> {
  const same = (await listLedgersInUse(deps, ctx, ledger.engagementId)).find(
    ({state, rowsHash, fileHash}) =>
      state === 'confirmed' && rowsHash === ledger.rowsHash && fileHash !== ledger.fileHash,
  )
  return same ? [{key: 'ledger.repeated.rows', values: {title: same.title}}] : []
}
