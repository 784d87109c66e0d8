import {type Ability, type Deps, recordKinds, type Translate} from '#core'
import {readFileName} from './file.actions.ts'
import {filesOfRecord, filesOfRecords} from './file.store.ts'
import {listLatestFileVersions} from './replace-file.ts'
import type {FileTable} from './tables.ts'

const units = ['B', 'kB', 'MB'] as const

/** A size as people read it: `340 kB`, `1.2 MB`. */
export function formatFileSize(bytes: number): string {
  const step = bytes < 1024 ? 0 : bytes < 1024 * 1024 ? 1 : 2
  const value = bytes / 1024 ** step
  return `${step === 2 ? value.toFixed(1) : Math.ceil(value)} ${units[step]}`
}

/**
 * Lists a record's files for the `files` partial. No permission is checked, so call it only on the page of a record
 * that the user may read.
 */
export async function listFileViews(deps: Pick<Deps, 'db' | 'keys'>, subject: string, subjectId: string, t: Translate) {
  const files = await filesOfRecord(deps.db, subject, subjectId)
  return listLatestFileVersions(files).map((file) => toFileView(deps, file, t))
}

/**
 * Lists a record's files for display, applying its type's `hidesFiles` check. A withheld file is listed without its
 * name or link.
 */
export async function listFileViewsForUser(
  deps: Pick<Deps, 'db' | 'keys' | 'modules'>,
  ability: Ability,
  {subject, id}: {subject: string; id: string},
  t: Translate,
): Promise<FileView[]> {
  const kind = recordKinds(deps).get(subject)
  const files = (await listFileViews(deps, subject, id, t)).map(async (file) =>
    (await kind?.hidesFiles?.(deps, ability, id, file.id)) ? toWithheldFileView(file, t) : file,
  )
  return Promise.all(files)
}

export const toWithheldFileView = (file: FileView, t: Translate): FileView => ({
  ...file,
  href: '',
  name: t('file.withheld'),
})

/** Lists the files of several records for display, keyed by record id, in one query. */
export async function listFileViewsByRecord(
  deps: Pick<Deps, 'db' | 'keys'>,
  subject: string,
  ids: readonly string[],
  t: Translate,
): Promise<Map<string, FileView[]>> {
  const files = await filesOfRecords(deps.db, subject, ids)
  const byRecord = Map.groupBy(listLatestFileVersions(files), ({subjectId}) => subjectId)
  return new Map([...byRecord].map(([id, own]) => [id, own.map((file) => toFileView(deps, file, t))]))
}

export type FileView = ReturnType<typeof toFileView>

export const toFileView = (deps: Pick<Deps, 'keys'>, file: FileTable, t: Translate) => ({
  id: file.id,
  href: `/files/${file.id}`,
  name: readFileName(deps, file),
  size: formatFileSize(file.size),
  sealed: file.sealed ? t('file.sealed') : null,
  by: file.storedByName,
  at: file.storedAt,
})
