// The list of referrals that the user may open, ordered by agency and due date.

import {canSome, type Deps} from '#core'
import {notFound} from '#lib'
import {unitDirectory} from '#modules/personnel'
import {buildPager, type Ctx, formModel, pageHead, parseQueryParams, translatorFor, withQuery} from '#web'
import {linkRecipientUnitKinds} from './letter.ts'
import {type LinkListFilter, linkListFilters, listFilteredLinks, loadLinkApprovalOutcomes} from './link.store.ts'
import {linkBadge, linkPath, linkSubject, linksPath} from './link.ts'

const perPage = 50
const agencyFilters: readonly LinkListFilter[] = ['sent', 'overdue', 'all']

export async function loadLinkListPage(ctx: Ctx, deps: Deps) {
  const {ability} = ctx.state.caller
  const t = translatorFor(ctx)
  const today = deps.clock.today()
  const query = parseQueryParams(ctx)
  if (!canSome(ability, 'open', linkSubject)) throw notFound()
  const isInside = canSome(ability, 'read', linkSubject)
  const offered = isInside ? linkListFilters : agencyFilters
  const bucket = offered.find((each) => each === query.show) ?? 'sent'
  const units = isInside ? [...(await unitDirectory(deps.db)).values()] : []
  const agencies = units.filter(({kind}) => linkRecipientUnitKinds.includes(kind))
  const agency = agencies.find(({id}) => id === query.agency)
  const page = /^[1-9]\d{0,4}$/.test(query.page ?? '') ? Number(query.page) : 1
  const params = {shelf: bucket, agencyId: agency?.id ?? null, skip: (page - 1) * perPage, most: perPage + 1}
  const rows = await listFilteredLinks(deps.db, ability, params, today)
  const endings = await loadLinkApprovalOutcomes(deps.db, rows)
  const pathWith = (more = {}) => withQuery(linksPath, {show: bucket, agency: agency?.id, ...more})
  const options = agencies.map(({id, name}) => ({value: id, label: name}))
  const field = {
    name: 'agency',
    kind: 'select',
    label: 'link.field.agencyName',
    blank: 'link.list.every',
    options,
  } as const
  const {list: fields} = formModel({fields: [field], submission: null}, {agency: agency?.id}, [], t)
  const clear = `${linksPath}?show=${bucket}`
  return {
    ...pageHead(t(isInside ? 'link.many' : 'link.navAgency')),
    lead: t(bucket === 'all' ? 'link.list.leadAll' : 'link.list.lead', {shelf: t(`link.shelf.${bucket}`)}),
    tabs: offered.map((show) => ({label: t(`link.shelf.${show}`), href: pathWith({show}), current: show === bucket})),
    filters: isInside
      ? {action: linksPath, count: agency ? 1 : 0, keep: [{name: 'show', value: bucket}], fields}
      : null,
    chips: agency ? [{label: agency.name, href: clear}] : [],
    clear,
    rows: rows
      .slice(0, perPage)
      .map((row) => ({...row, href: linkPath(row.id), badge: linkBadge(row, today, t, endings.get(row.id))})),
    pager: buildPager(page > 1 ? pathWith() : null, rows.length > perPage ? pathWith({page: page + 1}) : null),
    empty: {why: t('link.list.none'), todo: isInside ? t('link.list.todo') : null, action: null},
  }
}
