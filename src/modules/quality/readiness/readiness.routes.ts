import {canSome, type Deps} from '#core'
import {notFound, pluckIds} from '#lib'
import {addDestroyedDataNotice, requireOwnAuditUnit} from '#modules/audit'
import {listFileViewsByRecord} from '#services/files'
import {addMonths, addYears} from '#thai'
import {type Ctx, getPageViewerContext, parseQueryParams, type Routes, show} from '#web'
import {listUnitAssessments} from '../assessment/assessment.store.ts'
import {assessmentsPath, isSelfAssessment} from '../assessment/assessment.ts'
import {scoresOfAssessments} from '../assessment/practice-score.store.ts'
import {buildAssessmentCycleCard, readinessCard} from '../cards.ts'
import {buildAssessmentTimelinePanel} from '../cycle/cycle.page.ts'
import {listDueCycleSteps} from '../cycle/cycle.store.ts'
import {loadAssessmentCycle} from '../cycle/unit-cycle.ts'
import {listStandardEvidence} from '../evidence/evidence.store.ts'
import {evidenceSubject} from '../evidence/evidence.ts'
import {listPreviousQuarterEndDates} from '../monitoring/quarter.ts'
import {qualityPath} from '../quality-tabs.ts'
import {readEditionChoices} from '../standard/edition-choice.store.ts'
import {listStandardsEditions, standardPath} from '../standard/standard.ts'
import {parseReadinessQuery} from './params.ts'
import {readReadiness} from './read-readiness.ts'
import {
  compareWithSelfAssessment,
  listEquivalentStandardsReadiness,
  listReadinessToDos,
  readinessPage,
} from './readiness.page.ts'
import {standardPage} from './standard-readiness.page.ts'

export function readinessRoutes(router: Routes, deps: Deps): void {
  router.get(qualityPath, (ctx) => showReadiness(ctx, deps))
  router.get(standardPath(':code'), (ctx) => showStandard(ctx, deps))
}

/** The page compares with the state of three months before. */
const monthsCompared = 3

const quartersShown = 8

async function showReadiness(ctx: Ctx, deps: Deps): Promise<void> {
  const {ability} = ctx.state.caller
  if (!canSome(ability, 'read', evidenceSubject)) {
    // External assessors may read assessments but not this page, so redirect them to the list of assessments.
    if (!canSome(ability, 'read', 'QualityAssessment')) throw notFound()
    ctx.status = 303
    return ctx.redirect(assessmentsPath)
  }
  const unit = await requireOwnAuditUnit(deps.db, ability, 'read', evidenceSubject)
  const params = parseReadinessQuery(
    parseQueryParams(ctx),
    deps.clock.today(),
    await readEditionChoices(deps.db, unit.id),
  )
  const before = addMonths(params.day, -monthsCompared)
  const found = await readReadiness(deps, {unitId: unit.id, days: [before, params.day], years: params.years})
  const read = {
    asked: params,
    readiness: found.get(params.day) ?? new Map(),
    before: {day: before, readiness: found.get(before) ?? new Map()},
  }
  const reader = getPageViewerContext(ctx, deps)
  const since = {unitId: unit.id, from: addYears(before, -params.years)}
  const cycle = await loadAssessmentCycle(deps, unit.id)
  const rows = await listUnitAssessments(deps.db, unit.id)
  const steps = await listDueCycleSteps(deps.db, [unit.id], cycle.dueOn ?? reader.today)
  const self = rows.find((row) => isSelfAssessment(row) && row.completedOn !== null && row.completedOn <= params.day)
  const scores = await scoresOfAssessments(deps.db, self ? [self.id] : [])
  const page = readinessPage(read, reader)
  show(ctx, deps, 'quality/readiness/index', {
    ...(await addDestroyedDataNotice(page, deps.db, since, reader.t)),
    cards: [buildAssessmentCycleCard(cycle, rows, reader), readinessCard(page, reader.t)],
    againstSelf: compareWithSelfAssessment(read, self, scores, reader),
    // The first tile is omitted, because overall readiness has its own card.
    otherTiles: page.tiles.slice(1),
    todo: listReadinessToDos(params.edition.standards, {...read, today: reader.today}, reader.t),
    cycle: buildAssessmentTimelinePanel({cycle, rows, steps}, reader),
  })
}

async function showStandard(ctx: Ctx, deps: Deps): Promise<void> {
  const reader = getPageViewerContext(ctx, deps)
  if (!canSome(reader.ability, 'read', evidenceSubject)) throw notFound()
  const unit = await requireOwnAuditUnit(deps.db, reader.ability, 'read', evidenceSubject)
  const params = parseReadinessQuery(
    parseQueryParams(ctx),
    deps.clock.today(),
    await readEditionChoices(deps.db, unit.id),
  )
  // Find the edition of the audit standards that contains the standard named in the URL. The edition that the user
  // chose is tried first.
  const edition = [params.edition, ...listStandardsEditions()].find(({standards}) =>
    standards.some(({code}) => code === ctx.params.code),
  )
  const standard = edition?.standards.find(({code}) => code === ctx.params.code)
  if (!edition || !standard) throw notFound()
  const days = [...listPreviousQuarterEndDates(params.day, quartersShown), params.day]
  const past = [...(await readReadiness(deps, {unitId: unit.id, days, years: params.years}))]
  const behind = listEquivalentStandardsReadiness(past.at(-1)?.[1] ?? new Map(), standard).map(({code}) => code)
  const evidence = (await listStandardEvidence(deps.db, unit.id)).filter((row) => behind.includes(row.standard))
  const files = await listFileViewsByRecord(deps, evidenceSubject, pluckIds(evidence), reader.t)
  const read = {asked: params, edition, standard, past, unitId: unit.id, evidence, files}
  const since = {unitId: unit.id, from: addYears(days[0] ?? params.day, -params.years)}
  show(
    ctx,
    deps,
    'quality/readiness/standard',
    await addDestroyedDataNotice(standardPage(read, reader), deps.db, since, reader.t),
  )
}
