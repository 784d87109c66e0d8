// The list of referrals that the user may open, ordered by agency and due date.

import {canSome, type Deps} from '#core'
import {notFound} from '#lib'
import {unitDirectory} from '#modules/personnel'
import {buildPager, type Ctx, formModel, pageHead, parseQueryParams, translatorFor, withQuery} from '#web'
import {choiceFilter, readFilters} from '#web/fields'
import {referralRecipientUnitKinds} from './letter.ts'
import {
  listFilteredReferrals,
  loadReferralApprovalOutcomes,
  type ReferralListFilter,
  referralListFilters,
} from './link.store.ts'
import {referralBadge, referralPath, referralSubject, serviceLinksPath} from './link.ts'

const perPage = 50
const agencyFilters: readonly ReferralListFilter[] = ['sent', 'overdue', 'all']

export async function loadReferralListPage(ctx: Ctx, deps: Deps) {
  const {ability} = ctx.state.caller
  const t = translatorFor(ctx)
  const today = deps.clock.today()
  const query = parseQueryParams(ctx)
  if (!canSome(ability, 'open', referralSubject)) throw notFound()
  const isInside = canSome(ability, 'read', referralSubject)
  const offered = isInside ? referralListFilters : agencyFilters

  const units = isInside ? [...(await unitDirectory(deps.db)).values()] : []
  const agencies = units.filter(({kind}) => referralRecipientUnitKinds.includes(kind))
  const {show: bucket = 'sent', agency} = readFilters(query, {
    show: choiceFilter(offered),
    agency: (text) => units.find(({id}) => id === text),
  })
  const page = /^[1-9]\d{0,4}$/.test(query.page ?? '') ? Number(query.page) : 1
  const params = {shelf: bucket, agencyId: agency?.id ?? null, skip: (page - 1) * perPage, most: perPage + 1}
  const rows = await listFilteredReferrals(deps.db, ability, params, today)
  const endings = await loadReferralApprovalOutcomes(deps.db, rows)
  const pathWith = (more = {}) => withQuery(serviceLinksPath, {show: bucket, agency: agency?.id, ...more})
  const options = agencies.map(({id, name}) => ({value: id, label: name}))
  const field = {
    name: 'agency',
    kind: 'select',
    label: 'link.field.agencyName',
    blank: 'link.list.every',
    options,
  } as const
  const {list: fields} = formModel({fields: [field], submission: null}, {agency: agency?.id}, [], t)
  const clear = `${serviceLinksPath}?show=${bucket}`
  return {
    ...pageHead(t('link.many')),
    lead: t(bucket === 'all' ? 'link.list.leadAll' : 'link.list.lead', {shelf: t(`link.shelf.${bucket}`)}),
    tabs: offered.map((show) => ({label: t(`link.shelf.${show}`), href: pathWith({show}), current: show === bucket})),
    filters: isInside
      ? {action: serviceLinksPath, count: agency ? 1 : 0, keep: [{name: 'show', value: bucket}], fields}
      : null,
    chips: agency ? [{label: agency.name, href: clear}] : [],
    clear,
    rows: rows
      .slice(0, perPage)
      .map((row) => ({...row, href: referralPath(row.id), badge: referralBadge(row, today, t, endings.get(row.id))})),
    pager: buildPager(page > 1 ? pathWith() : null, rows.length > perPage ? pathWith({page: page + 1}) : null),
    empty: {why: t('link.list.none'), todo: isInside ? t('link.list.todo') : null, action: null},
  }
}
