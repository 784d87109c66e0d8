// The files that go with a letter are copies of the matter's, under neutral names and without their metadata.
import type {Deps, Reader, Tx} from '#core'
import {idsOf, type Keys, type Problem} from '#lib'
import {cleanUploads, fileName, filesOfRecord, removeFile, storeFile, uploadsFrom} from '#services/files'
import {problemAt} from '#web/fields'
import {filesIn} from '../hiding/hiding.actions.ts'
import type {MatterTable} from '../matter/tables.ts'
import {petitionersWith} from '../petitioner/petitioner.store.ts'
import {joinedTo, notesOfKind} from '../telling/telling.store.ts'
import type {Letter} from './link.fields.ts'
import {links} from './link.store.ts'
import {enclosureSubject, mayBeNamed} from './link.ts'
import type {LinkTable} from './tables.ts'

/** The files of a matter and of those joined with it. What is sealed or was withdrawn is not among them. */
export async function enclosable(db: Reader, {id, joinedToId}: MatterTable) {
  const ids = [joinedToId ?? id, ...idsOf(await joinedTo(db, joinedToId ?? id))]
  const withdrawn = idsOf(await notesOfKind(db, ids, ['mistaken']))
  const files = []
  for (const each of ids) files.push(...(await filesIn(db, each)))
  return files.filter(({subject, subjectId}) => subject !== enclosureSubject && !withdrawn.includes(subjectId))
}

/** Whether one of its petitioners has not agreed that an agency learns who he is. */
export const hidesSomebody = async (db: Reader, keys: Keys, origin: MatterTable): Promise<boolean> =>
  (await petitionersWith(db, keys, origin)).some((each) => !mayBeNamed(each) || each.mayShare === 0)

/** The copies of the chosen files. What a picture or a scan shows, only the officer can see. */
export async function readEnclosures(
  db: Deps['db'],
  keys: Keys,
  origin: MatterTable,
  {fileIds = [], filesChecked}: Partial<Letter>,
) {
  const problems: Problem[] = []
  if (fileIds.length === 0) return {copies: [], problems}
  const chosen = (await enclosable(db, origin)).filter(({id}) => fileIds.includes(id))
  const cleaned = await cleanUploads(await Array.fromAsync(uploadsFrom({db, keys}, chosen)))
  const copies = chosen.flatMap((original, at) => (cleaned[at] ? {...cleaned[at], original} : []))
  if (chosen.length < new Set(fileIds).size) problems.push(problemAt('fileIds', 'form.choiceUnknown'))
  if (!(await hidesSomebody(db, keys, origin))) return {copies, problems}
  const names = copies.flatMap(({isClean, original}) => (isClean ? [] : fileName({keys}, original))).join(', ')
  if (names) problems.push(problemAt('fileIds', 'link.problem.unclean', {names}))
  if (!filesChecked) problems.push(problemAt('filesChecked', 'link.problem.filesUnchecked'))
  return {copies, problems}
}

export type Copies = Awaited<ReturnType<typeof readEnclosures>>['copies']

/** Replaces the files of a locked link that is not signed yet. */
export async function enclose(tx: Tx, {keys}: Deps, link: LinkTable, copies: Copies): Promise<void> {
  if (copies.length === 0 && link.enclosedFiles === null) return
  for (const {id} of await filesOfRecord(tx.db, enclosureSubject, link.id)) await removeFile(tx, id)
  const owner = {subject: enclosureSubject, subjectId: link.id, unitId: link.unitId, sealWith: keys}
  const ids: Record<string, string> = {}
  for (const {name, bytes, original} of copies)
    ids[original.id] = await storeFile(tx, {...owner, name, bytes, mediaType: original.mediaType})
  await links.change(tx, link, {enclosedFiles: JSON.stringify(ids)}, 'enclosed')
}
