// What the lists of training and of awarded decorations share. Their rows are entries of personnel files.
import {type Ability, canSome, listPermissionRowFilters} from '#core'
import {agencyColumn, nameColumn, officialPath, personnelTypes, unitDirectory} from '#modules/personnel'
import type {ListColumn, ListQuery, ListRequest} from '#services/lists'
import {type FileEntry, type FileEntryQuery, listFileEntries} from './file-entries.store.ts'

/** Whether the user may read a field in the files of a unit, and not only in their own file. */
export const canListFileEntries = (ability: Ability, field: 'training' | 'decorations'): boolean =>
  listPermissionRowFilters(ability, 'read', 'Official', field)?.some(
    (filter) => filter.field === 'unitId' && filter.values.length > 0,
  ) ?? false

export const fileEntryExports = {allows: (ability: Ability) => canSome(ability, 'export', 'Official')}

export const detailColumn = (name: string, label: string): ListColumn<FileEntry> => ({
  name,
  label,
  value: ({details}) => details[name] ?? null,
})

/** Opens a list of entries. `columns` follow the official's name and agency. */
export async function openFileEntries(
  {deps: {db}, ability, query, purpose, t}: ListRequest,
  kind: FileEntryQuery['kind'],
  columns: ListColumn<FileEntry>[],
) {
  const name = (query.q ?? '').trim().slice(0, 100)
  const wanted: FileEntryQuery = {kind, action: purpose === 'export' ? 'export' : 'read', name}
  const all: ListColumn<FileEntry>[] = [
    {...nameColumn<FileEntry>(t), width: 'wide'},
    agencyColumn<FileEntry>(
      await unitDirectory(db),
      (row) => row.unitId,
      t,
      (row) => row.validFrom,
    ),
    ...columns,
    {
      name: 'staffKind',
      label: t('official.field.personnelType'),
      value: (row) => row.personnelType,
      order: personnelTypes,
    },
  ]
  return {
    columns: all,
    async readPage({after}: ListQuery, limit: number) {
      const rows = await listFileEntries(db, ability, wanted, {after, limit: limit + 1})
      const last = rows.length > limit && rows[limit - 1]
      return {rows: rows.slice(0, limit), next: last ? {after: last.id} : null}
    },
    readAll: () => listFileEntries(db, ability, wanted, {limit: Number.MAX_SAFE_INTEGER}),
    href: ({officialId}: FileEntry) => officialPath(officialId),
    ticks: {kind: 'Official', idOf: ({officialId}: FileEntry) => officialId},
    search: {hint: 'development.searchName', isOwn: true},
  }
}
