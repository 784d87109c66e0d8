import type {Tx} from '#core'
import {type Keys, orNotFound} from '#lib'
import {encryptFileTitle, fileTitleOrName, readFileDisplayTitle, readFileName} from './file.actions.ts'
import {findExtractedFileText, lockFileRow, setFileSearchText, setFileTitle} from './file.store.ts'
import {buildFileSearchText} from './rendition.ts'

/**
 * Sets a file's title; with null, the title is derived from the file name again. The calling code must check the
 * permission first.
 * @returns whether the displayed title changed
 */
export async function retitleFile(tx: Tx, keys: Keys, id: string, title: string | null): Promise<boolean> {
  const file = orNotFound(await lockFileRow(tx.db, id))
  const before = readFileDisplayTitle({keys}, file)
  const after = fileTitleOrName({name: readFileName({keys}, file), title})
  if (before === after) return false
  const {sealed, subject, subjectId, unitId} = file
  await setFileTitle(tx.db, id, sealed ? encryptFileTitle(keys, id, title) : title)
  const text = (await findExtractedFileText(tx.db, id))?.text ?? null
  if (text !== null) await setFileSearchText(tx.db, id, buildFileSearchText({...file, title}, text))
  const change = sealed ? {after: {fileId: id}} : {before: {fileTitle: before}, after: {fileTitle: after}}
  tx.record({type: 'files.file.retitled', subject, subjectId, unitId, ...change})
  return true
}
