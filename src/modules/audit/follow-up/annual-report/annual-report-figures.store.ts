import type {Deps, Reader} from '#core'
import {idsOf} from '#lib'
import {postedOn} from '#modules/personnel'
import {type Day, daysBetween, fiscalYearEnd, fiscalYearStart, fullName} from '#thai'
import {agencyColumns, withAgency} from '../../agency.store.ts'
import {hasGap} from '../../disposal/gap.store.ts'
import {recordsOf} from '../../planning/auditor/auditor.store.ts'
import {balanceColumns, returnedAtIssue} from '../finding/balance.store.ts'
import {unreturnedOf} from '../finding/balance.ts'
import {findingThen, followUpsOf} from '../finding/rule-subject/rule-subject.store.ts'
import {severitiesOn} from '../finding/severity.ts'
import {tortTotals} from '../tort/tort-totals.store.ts'
import {ageOf, ages, type Counted, type Figures, type Span} from './annual-report.ts'
import {auditFigures} from './annual-report-audits.store.ts'

/** The figures of a unit's fiscal year, with the same few queries however much there is. */
export async function figuresOf(deps: Deps, db: Reader, unitId: string, year: number, today: Day): Promise<Figures> {
  const end = fiscalYearEnd(year)
  const span = {unitId, from: fiscalYearStart(year), asOf: today < end ? today : end}
  return {
    asOf: span.asOf,
    ...((await hasGap(db, span)) && {gap: true as const}),
    ...(await auditFigures(deps, db, span, year)),
    ...(await findings(db, span)),
    ...(await workFigures(db, span)),
    training: await training(db, span),
  }
}

/** Each finding as it stood on the day: what was closed, reopened or repaid later does not count. */
async function findingsThen(db: Reader, {unitId, asOf}: Span) {
  const found = await db
    .selectFrom('finding')
    .innerJoin('unit as agency', 'agency.id', 'finding.agencyId')
    .leftJoin('unit as above', 'above.id', 'agency.parentId')
    .leftJoin('engagement', 'engagement.id', 'finding.engagementId')
    .select(['finding.number', 'engagement.title as audit', 'engagement.number as auditNumber', 'fiscalYear'])
    .select(['finding.doneReportedOn', 'finding.verifiedOn'])
    .select(['finding.severity', 'finding.issuedOn', 'finding.closedOn', 'finding.closureVerified'])
    .select(['finding.damage', 'finding.wronglyPaid', 'finding.toReturn', 'finding.returned'])
    .select(['finding.id', 'finding.title', 'finding.source', 'finding.dueOn', 'finding.lastFollowedUpOn'])
    .select([...balanceColumns(asOf), returnedAtIssue.as('atIssue')])
    .select(agencyColumns)
    .where('finding.unitId', '=', unitId)
    .where('finding.state', '<>', 'withdrawn')
    .where('finding.issuedOn', '<=', asOf)
    .orderBy('finding.id')
    .execute()
  const histories = await followUpsOf(db, idsOf(found))
  return found.map(withAgency).map((row) => {
    const steps = histories.get(row.id) ?? []
    // this report outlasts the audit's file, so it keeps none of the finding's words
    const title =
      row.audit === null
        ? row.title
        : `ข้อตรวจพบที่ ${row.number} ${row.audit} (งานที่ ${row.auditNumber}/${row.fiscalYear})`
    return {...row, title, ...findingThen(row, steps, asOf)}
  })
}

async function findings(db: Reader, span: Span) {
  const {from, asOf} = span
  const all = await findingsThen(db, span)
  const issued = all.filter(({source, issuedOn}) => source === 'own' && (issuedOn ?? '') >= from)
  const open = all.filter(({closedOn}) => closedOn === null)
  const aged = Map.groupBy(open, ({issuedOn}) => ageOf(daysBetween(issuedOn ?? asOf, asOf)))
  const sum = (part: 'damage' | 'wronglyPaid' | 'toReturn' | 'returned' | 'recovered') =>
    issued.reduce((total, row) => total + Number(row[part] ?? 0), 0)
  return {
    issued: issued.length,
    implemented: issued.filter(({verifiedOn, closureVerified}) => verifiedOn || closureVerified).length,
    open: open.length,
    openOfOthers: open.filter(({source}) => source !== 'own').length,
    openVerified: open.filter(({verifiedOn}) => verifiedOn).length,
    unreturned: unreturnedOf(all),
    tort: await tortTotals(db, span.unitId, asOf, all),
    bySeverity: byRank(counted(issued.map(({severity}) => severity)), await severitiesOn(db, asOf)),
    byAgency: counted(issued.map(({agencyName}) => agencyName)),
    ages: ages.map((label) => ({label, count: aged.get(label)?.length ?? 0})),
    damage: sum('damage'),
    wronglyPaid: sum('wronglyPaid'),
    toReturn: sum('toReturn'),
    returned: sum('returned') + sum('recovered'),
  }
}

/** The highest number first. */
const counted = (labels: string[]): Counted[] =>
  [...Map.groupBy(labels, (word) => word)]
    .map(([label, some]) => ({label, count: some.length}))
    .sort((a, b) => b.count - a.count || (a.label < b.label ? -1 : 1))

/** The gravest first. A word that is no longer in the office's list comes last. */
const byRank = (counts: Counted[], severities: readonly string[]): Counted[] => {
  const rank = ({label}: Counted) => (severities.includes(label) ? severities.indexOf(label) : severities.length)
  return counts.toSorted((a, b) => rank(a) - rank(b))
}

async function workFigures(db: Reader, {unitId, from, asOf}: Span) {
  const {minutes} = await db
    .selectFrom('workHours')
    .select(({fn}) => fn.sum<number | null>('minutes').as('minutes'))
    .where('unitId', '=', unitId)
    .where('workedOn', '>=', from)
    .where('workedOn', '<=', asOf)
    .executeTakeFirstOrThrow()
  const reviews = await db
    .selectFrom('signOff')
    .select(['way', ({fn}) => fn.countAll<number>().as('count')])
    .where('unitId', '=', unitId)
    .where('role', '=', 'reviewer')
    .where('signedOn', '>=', from)
    .where('signedOn', '<=', asOf)
    .groupBy('way')
    .execute()
  const of = (method: string) => Number(reviews.find((row) => row.way === method)?.count ?? 0)
  return {
    minutes: Number(minutes ?? 0),
    colleagueReviews: of('colleague'),
    peerReviews: of('peer'),
    secondLooks: of('second-look'),
  }
}

async function training(db: Reader, {unitId, from, asOf}: Span) {
  const people = await postedOn(db, [unitId], asOf)
  const {trainings} = await recordsOf(db, idsOf(people))
  return people.map((row) => ({
    label: fullName(row),
    minutes: trainings
      .filter(({officialId, heldOn}) => officialId === row.id && from <= heldOn && heldOn <= asOf)
      .reduce((sum, each) => sum + each.minutes, 0),
  }))
}
