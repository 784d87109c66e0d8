// The cards of a unit's audits, its findings, the money that it owes, and its overdue replies to the auditors.

import {can, canSome} from '#core'
import {buildOverdueCards, type UnitCardsLoader, type UnitCardsReader, type UnitScope} from '#modules/personnel'
import {buildNoDataCardIfModuleUnused, buildOverviewCard, type OverviewCard} from '#services/briefing'
import {readListSelection} from '#services/lists'
import {fiscalYearOf, formatBaht, formatNumber} from '#thai'
import {withQuery} from '#web'
import {engagementList} from './fieldwork/engagement/engagement.list.ts'
import {engagementPath, engagementsPath} from './fieldwork/engagement/engagement.ts'
import type {EngagementListRow} from './fieldwork/engagement/engagement-list.columns.ts'
import {listUnopenedPlanItems} from './fieldwork/engagement/engagement-list.store.ts'
import {documentRequestList} from './fieldwork/request/document-request.list.ts'
import {listAgencyOpenFindings} from './follow-up/auditee/notice.store.ts'
import {agencyAuditsPath} from './follow-up/auditee/notice.ts'
import {findingList} from './follow-up/finding/board/board.list.ts'
import {listInspectableAuditUnitIds} from './follow-up/finding/board/board.store.ts'
import {tortList} from './follow-up/tort/tort.list.ts'
import {listOwnAuditUnits} from './own-unit.ts'
import type {AuditUnit} from './planning/auditor/auditor.store.ts'
import {listOfficeCoverage} from './planning/coverage/coverage.store.ts'
import {coveragePath} from './planning/coverage/coverage.ts'
import {listPlanItemAgencyIds} from './planning/plan/annual-audit-plan.ts'
import {earliestAuditDatesSource} from './records-begin.store.ts'

type Heading = Pick<OverviewCard, 'id' | 'title' | 'href'>

/** A zero says nothing while the office does not yet record its audits in Mukda. */
const buildUnrecordedCard = (heading: Heading, reader: UnitCardsReader) =>
  buildNoDataCardIfModuleUnused(reader.deps.db, earliestAuditDatesSource, heading, reader)

/** Lists the items of this year's and next year's plan that name the unit and have no engagement yet. */
async function listPlannedRows(auditUnitId: string, {covers}: UnitScope, {deps, today, t}: UnitCardsReader) {
  const rows = []
  for (const year of [fiscalYearOf(today), fiscalYearOf(today) + 1])
    for (const item of await listUnopenedPlanItems(deps.db, auditUnitId, year))
      if (listPlanItemAgencyIds(item).some(covers))
        rows.push({
          label: item.what,
          note: t('unitCard.audits.planned', {year}),
          href: `${engagementsPath}?year=${year}#unopened`,
        })
  return rows
}

/**
 * Finds the row of the last audit. An office has it from the list of coverage, which also knows the audits before Mukda.
 * @param engagements those of the unit, with the latest end of fieldwork first
 */
async function findLastAudit(
  auditUnit: AuditUnit,
  engagements: readonly EngagementListRow[],
  {unit}: UnitScope,
  reader: UnitCardsReader,
) {
  const {deps, ability, today, t} = reader
  const offices = can(ability, 'read', 'Auditable', auditUnit)
    ? await listOfficeCoverage(deps.db, auditUnit, today)
    : []
  const audit = offices.find(({id}) => id === unit.id)?.last
  const engagement = engagements.find(({id, details}) =>
    audit ? id === audit.engagementId : details?.fieldworkEndedOn,
  )
  const day = audit?.day ?? engagement?.details?.fieldworkEndedOn
  if (!day) return null
  return {
    label: engagement?.title ?? t('unitCard.audits.earlier'),
    note: t('unitCard.audits.last', {day}),
    href: engagement ? engagementPath(engagement.id) : withQuery(coveragePath, {'is.agency': unit.id}),
  }
}

const maxComingAudits = 3

async function loadAuditCards(scope: UnitScope, reader: UnitCardsReader): Promise<OverviewCard[]> {
  const {deps, ability, t} = reader
  const [auditUnit] = await listOwnAuditUnits(deps.db, ability, 'read', 'Engagement')
  const query = {
    year: 'all',
    ...scope.selection,
    'not.kind': 'consulting',
    uncounted: 'without',
    sort: '-fieldworkEndedOn',
  }
  const audits = auditUnit && (await readListSelection(engagementList, reader, query))
  if (!audits) return []
  const heading = {id: 'audits', title: t('unitCard.audits.title'), href: audits.href}
  const last = await findLastAudit(auditUnit, audits.rows, scope, reader)
  const coming = [
    ...audits.rows
      .filter(({state, details}) => state !== 'closed' && !details?.fieldworkEndedOn)
      .map(({id, title, state}) => ({label: title, note: t(`engagement.state.${state}`), href: engagementPath(id)})),
    ...(await listPlannedRows(auditUnit.id, scope, reader)),
  ]
  const unrecorded = !last && audits.count + coming.length === 0 && (await buildUnrecordedCard(heading, reader))
  if (unrecorded) return [unrecorded]
  const more = coming.length - maxComingAudits
  const remark = more > 0 ? t('unitCard.audits.more', {count: more}) : t('unitCard.audits.nonePlanned')
  return [
    buildOverviewCard({
      ...heading,
      figure: formatNumber(audits.count),
      unit: t('unitCard.audits.unit'),
      rows: [
        ...(last ? [{...last, isLate: false, icon: 'check'}] : []),
        ...coming.slice(0, maxComingAudits).map((row) => ({...row, isLate: false, icon: 'calendar'})),
      ],
      note: more > 0 || coming.length === 0 ? {label: remark, href: more > 0 ? engagementsPath : null} : null,
      isWide: true,
    }),
  ]
}

/** The card for an audited agency's own people. They see only some units, so they are never shown a 0. */
async function loadAuditeeFindingCards({withInherited}: UnitScope, {deps, ability, t}: UnitCardsReader) {
  if (!canSome(ability, 'answer', 'Finding')) return []
  const open = await listAgencyOpenFindings(deps.db, ability, Number.MAX_SAFE_INTEGER)
  const count = open.filter(({agencyId}) => withInherited.covers(agencyId)).length
  const heading = {id: 'findings', title: t('unitCard.findings.title'), href: `${agencyAuditsPath}#findings`}
  const note = {label: t('unitCard.partly'), href: null}
  return count > 0
    ? [buildOverviewCard({...heading, figure: formatNumber(count), unit: t('unitCard.findings.unit'), note})]
    : []
}

async function loadFindingCards(scope: UnitScope, reader: UnitCardsReader): Promise<OverviewCard[]> {
  const {deps, ability, t} = reader
  const {selection} = scope.withInherited
  if ((await listInspectableAuditUnitIds(deps.db, ability)).length === 0) return loadAuditeeFindingCards(scope, reader)
  const read = (query: Record<string, string>) => readListSelection(findingList, reader, {...query, ...selection})
  const open = await read({})
  const overdue = await read({what: 'overdue'})
  // Money can still be owed after its finding was closed.
  const owed = await read({state: 'all', 'from.outstanding': '0.01', measure: 'sum:outstanding'})
  if (!open || !overdue || !owed) return []
  const heading = {id: 'findings', title: t('unitCard.findings.title'), href: open.href}
  const unrecorded = open.count + owed.count === 0 && (await buildUnrecordedCard(heading, reader))
  if (unrecorded) return [unrecorded]
  const torts = await readListSelection(tortList, reader, {...selection, measure: 'sum:outstanding'})
  const damages = torts?.figure?.value
  return [
    buildOverviewCard({
      ...heading,
      figure: formatNumber(open.count),
      unit: t('unitCard.findings.unit'),
      late: overdue.count > 0 ? {label: t('chart.late', {count: overdue.count}), href: overdue.href} : null,
    }),
    buildOverviewCard({
      id: 'owed',
      title: t('unitCard.owed.title'),
      href: owed.href,
      figure: formatBaht(owed.figure?.value ?? 0),
      unit: t('unitCard.owed.unit', {count: owed.count}),
      note: damages ? {label: t('unitCard.owed.torts', {amount: formatBaht(damages)}), href: torts.href} : null,
    }),
    ...buildOverdueCards(
      {id: 'late-responses', title: t('unitCard.lateResponses.title'), unit: t('unitCard.lateResponses.unit')},
      await read({'in.responseDueOn': 'past'}),
    ),
  ]
}

export const loadUnitCards: UnitCardsLoader = async (scope, reader) => [
  ...(await loadFindingCards(scope, reader)),
  ...(await loadAuditCards(scope, reader)),
  ...buildOverdueCards(
    {
      id: 'late-documents',
      title: reader.t('unitCard.lateDocuments.title'),
      unit: reader.t('unitCard.lateDocuments.unit'),
    },
    await readListSelection(documentRequestList, reader, {'is.state': 'late', ...scope.withInherited.selection}),
  ),
]
