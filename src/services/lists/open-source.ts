// Opens a list's rows so that neither its defaults nor the reader's rights make a partial answer look like the whole.
import {cachedQuery} from '#core'
import {hasColumnRange, listFilteredColumnNames} from './arrangement.ts'
import type {List, ListQuery, ListRequest, OpenedList} from './list.ts'
import type {ListColumn} from './list-column.ts'
import {withSecretColumn} from './secrets.ts'

function findLiftedDefaults<Row>(
  {liftedDefaults = {}}: List<Row>,
  query: ListQuery,
  columns: readonly ListColumn<Row>[],
) {
  const dates = columns.filter(({kind}) => kind === 'day').map(({name}) => name)
  const named = [
    ...listFilteredColumnNames(query),
    ...(query.countBy ?? '').split(',').map((dimension) => dimension.split(':')[0]),
    query.measure?.split(':')[1],
  ]
  return Object.entries(liftedDefaults).flatMap(([parameter, by]) => {
    const isLifted = by === 'dates' ? hasColumnRange(query, dates) : by.some((name) => named.includes(name))
    return isLifted && !query[parameter] ? [[parameter, 'all'] as const] : []
  })
}

async function openWithoutLiftedDefaults<Row>(list: List<Row>, request: ListRequest, parent: unknown) {
  const usual = await list.open(request, parent)
  const lifted = Object.fromEntries(findLiftedDefaults(list, request.query, usual.columns))
  if (Object.keys(lifted).length === 0) return usual
  const source = await list.open({...request, query: {...request.query, ...lifted}}, parent)
  return {...source, implied: {...source.implied, ...lifted}}
}

const listProvinceIds = cachedQuery((db) => db.selectFrom('unit').select('id').where('parentId', 'is', null))

/** Whether the reader has one of the roles other than for only a part of the province. */
async function seesWholeProvince({deps: {db}, actor}: ListRequest, roles: readonly string[]): Promise<boolean> {
  const grants = actor.grants.filter(({role}) => roles.includes(role))
  if (grants.length === 0) return false
  const provinceIds = await listProvinceIds(db, {})
  return grants.some(({scopeKind, scopeId}) => scopeKind !== 'unit' || provinceIds.some(({id}) => id === scopeId))
}

export async function openListSource<Row>(
  list: List<Row>,
  request: ListRequest,
  parent: unknown,
): Promise<OpenedList<Row>> {
  const {t} = request
  const source = withSecretColumn(await openWithoutLiftedDefaults(list, request, parent), t)
  if (!list.coverage || (await seesWholeProvince(request, list.coverage.wholeFor))) return source
  return {
    ...source,
    notes: [...(source.notes ?? []), t(list.coverage.note)],
    async page(shown) {
      const parts = await source.page?.(shown)
      return {...parts, empty: {...parts?.empty, why: t('list.noneReadable')}}
    },
  }
}
