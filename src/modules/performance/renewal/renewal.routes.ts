import {canSome, type Deps} from '#core'
import {forbidden, notFound} from '#lib'
import {addDays, fiscalYearOf} from '#thai'
import {
  buildCheckboxListPage,
  bulkSelectionFields,
  type Ctx,
  formGroup,
  getPageViewerContext,
  type PageViewerContext,
  pageHead,
  parseQueryParams,
  type Routes,
  readPageOffset,
  toRowSelection,
  validateRowSelection,
} from '#web'
import {agreementPath, agreementRenewalPath, agreementsPath, isAgreementInForce} from '../agreement/agreement.ts'
import {buildAgreementYearLinks} from '../dashboard/year-context.ts'
import {frameworkName} from '../framework/framework.ts'
import {planAgreementRenewals, renewAgreements} from './renewal.actions.ts'
import {isRenewalOfMergedUnit} from './renewal.ts'

/** The default fiscal year is the one this many days ahead, so that August and September select the coming year. */
const daysAhead = 61

export function agreementRenewalRoutes(router: Routes, deps: Deps): void {
  formGroup(router, deps, {messages: 'agreement'})('renewal', {
    path: agreementRenewalPath,
    wording: 'agreement.renewal',
    load(ctx: Ctx) {
      const {ability, today} = getPageViewerContext(ctx, deps)
      if (!canSome(ability, 'draft', 'Agreement')) throw forbidden()
      const years = [fiscalYearOf(today), fiscalYearOf(today) + 1]
      const year = Number(parseQueryParams(ctx).year ?? fiscalYearOf(addDays(today, daysAhead)))
      if (!years.includes(year)) throw notFound()
      return {year, years}
    },
    fields: bulkSelectionFields,
    view: 'ticks',
    async model({year, years}, shown, ctx) {
      const reader = getPageViewerContext(ctx, deps)
      const {ability, t} = reader
      const plan = await planAgreementRenewals(deps, deps.db, ability, year)
      const values = {year, before: year - 1}
      const tabs = buildAgreementYearLinks(agreementRenewalPath, year, years).map((tab) => ({
        ...tab,
        label: t('date.fy', {year: tab.label}),
      }))
      const place = {
        ...pageHead(t('agreement.renewal.title'), {label: t('agreement.many'), href: `${agreementsPath}?year=${year}`}),
        lead: t('agreement.renewal.lead', values),
        address: `${agreementRenewalPath}?year=${year}`,
        tabs: [{label: t('list.fiscalYear'), tabs}],
        heads: ['agreement.field.maker', 'agreement.field.framework', 'agreement.renewal.outcome'],
        none: t('agreement.renewal.none', values),
        act: {verb: t('agreement.renewal.submit'), total: plan.filter(({hasWork}) => hasWork).length},
      }
      const before = readPageOffset(ctx)
      return buildCheckboxListPage(
        place,
        plan.slice(before).map((each) => buildRenewalRow(each, reader)),
        before,
        shown,
        t,
      )
    },
    check: validateRowSelection,
    run: (tx, {year}, input) => renewAgreements(tx, deps, year, toRowSelection(input)),
    redirect: (_, {year}) => `${agreementsPath}?year=${year}`,
    flash: (count) => ({key: 'agreement.renewal.said', values: {count}}),
  })
}

function buildRenewalRow(
  renewal: Awaited<ReturnType<typeof planAgreementRenewals>>[number],
  {t, lang}: PageViewerContext,
) {
  const {id, source, target, state, names, owners, hasWork} = renewal
  const {filled, emptied} = Object.groupBy(owners, ({ownerOfficialId}) => (ownerOfficialId ? 'filled' : 'emptied'))
  const renamed = (key: string, name?: string) =>
    name !== undefined && t('agreement.renewal.newName', {party: t(key), name: name || t('agreement.renewal.vacant')})
  const notes = [
    t(`agreement.renewal.state.${state}`, {count: source.indicators.length}),
    state === 'open' && !isAgreementInForce(source) && t('agreement.renewal.unsigned'),
    isRenewalOfMergedUnit(renewal) && t('agreement.renewal.merged'),
    renamed('agreement.field.maker', names.makerName),
    renamed('agreement.field.receiver', names.receiverName),
    filled && t('agreement.renewal.ownersFollow', {count: filled.length}),
    emptied && t('agreement.renewal.ownersGone', {count: emptied.length}),
  ]
  return {
    id: hasWork ? id : null,
    name: source.officialId === null ? source.unitName : source.makerName,
    href: agreementPath((target ?? source).id),
    under: source.officialId === null ? null : source.unitName,
    cells: [frameworkName(source.framework, lang), notes.filter(Boolean).join(' · ')],
  }
}
