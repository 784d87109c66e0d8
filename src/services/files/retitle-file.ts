import type {Tx} from '#core'
import {type Keys, orNotFound} from '#lib'
import {fileName, fileTitle, plainTitle, sealedTitle} from './file.actions.ts'
import {lockedFile, renditionText, setSearchText, setTitle} from './file.store.ts'
import {searchTextOf} from './rendition.ts'

/**
 * Sets a file's title; with null, the title is derived from the file name again. The calling code must check the
 * permission first.
 * @returns whether the displayed title changed
 */
export async function retitleFile(tx: Tx, keys: Keys, id: string, title: string | null): Promise<boolean> {
  const file = orNotFound(await lockedFile(tx.db, id))
  const before = fileTitle({keys}, file)
  const after = plainTitle({name: fileName({keys}, file), title})
  if (before === after) return false
  const {sealed, subject, subjectId, unitId} = file
  await setTitle(tx.db, id, sealed ? sealedTitle(keys, id, title) : title)
  const text = (await renditionText(tx.db, id))?.text ?? null
  if (text !== null) await setSearchText(tx.db, id, searchTextOf({...file, title}, text))
  const change = sealed ? {after: {fileId: id}} : {before: {fileTitle: before}, after: {fileTitle: after}}
  tx.record({type: 'files.file.retitled', subject, subjectId, unitId, ...change})
  return true
}
