// Records in the audit trail every page that an external assessor opens, and explains the refusal once the assessor's
// access period has ended.
import {type Actor, type Caller, canSome, type Deps, type Module, type RecordKind, transact} from '#core'
import {forbidden, Refusal, startOfBangkokDay} from '#lib'
import {assessments} from '../assessment/assessment.store.ts'
import {assessorSelectionState, assessorTeamPath} from './assessor.ts'
import {findLatestAssessorSelection} from './selection.store.ts'

export const assessorViewSubject = 'AssessorView'

export const assessorPageViewRecordKinds: Record<string, RecordKind> = {
  [assessorViewSubject]: {
    label: 'assessor.record.view',
    readable: assessments.readable,
    href: assessorTeamPath,
    names: assessments.names,
  },
}

type MiddlewareFactory = NonNullable<Module['middleware']>

const trackedPathPattern = /^\/(audit|files|decisions)(\/|$)/

export const assessorAccessTrackingMiddleware: MiddlewareFactory = (deps) =>
  async function seeAssessors(ctx, next) {
    const {caller, account} = ctx.state
    if (!account || !trackedPathPattern.test(ctx.path)) return next()
    const assessmentId = findGrantedAssessmentId(caller.actor, ctx.path)
    if (assessmentId === null) {
      if (ctx.path.startsWith('/audit')) await refuseOutsideTerm(deps, caller)
      // A former assessor may still reach a file or a request through another role, such as a committee seat.
      return next().catch(async (error: unknown) => {
        if (error instanceof Refusal && ['forbidden', 'not-found'].includes(error.kind))
          await refuseOutsideTerm(deps, caller)
        throw error
      })
    }
    await next()
    // The view is recorded before the response is sent.
    if (ctx.method === 'GET' && ctx.status === 200) await recordView(deps, caller, assessmentId, ctx.path)
  }

/**
 * Returns the ID of the assessment that gives an external assessor access to a page. Returns null for all other users.
 */
function findGrantedAssessmentId({grants}: Actor, path: string): string | null {
  const assessmentIds = grants.flatMap(({role, scopeKind, scopeId}) =>
    role === 'external-assessor' && scopeKind === 'quality-assessment' ? (scopeId ?? []) : [],
  )
  return assessmentIds.find((id) => path.includes(id)) ?? assessmentIds[0] ?? null
}

/** A cache of the page views already recorded in the audit trail, keyed by account, page and date. */
const recordedViews = new WeakMap<object, Set<string>>()
const maxCached = 20_000

async function recordView(deps: Deps, caller: Caller, assessmentId: string, path: string): Promise<void> {
  const known = recordedViews.get(deps.db) ?? new Set<string>()
  recordedViews.set(deps.db, known)
  const cacheKey = `${caller.actor.accountId} ${path} ${startOfBangkokDay(deps.clock.now())}`
  if (known.has(cacheKey)) return
  await transact(deps, caller, async (tx) =>
    tx.record({
      type: 'quality.assessor.viewed',
      subject: assessorViewSubject,
      subjectId: assessmentId,
      unitId: null,
      after: {...extractRecordIds(path), page: path},
    }),
  )
  if (known.size >= maxCached) known.clear()
  known.add(cacheKey)
}

const recordIdPatterns = {
  engagementId: /^\/audit\/engagements\/(\w{26})/,
  workingPaperId: /\/papers\/(\w{26})/,
  findingId: /^\/audit\/findings\/(\w{26})/,
}

/** Extracts the record IDs from a URL path, keyed by their field names in the audit trail. */
const extractRecordIds = (path: string): Record<string, string> =>
  Object.fromEntries(
    Object.entries(recordIdPatterns).flatMap(([field, place]) => {
      const id = place.exec(path)?.[1]
      return id ? [[field, id]] : []
    }),
  )

/**
 * Rejects an assessor whose access period has ended or has not begun, with a message that states the date.
 * @throws Refusal forbidden
 */
async function refuseOutsideTerm(deps: Deps, {actor, ability}: Caller): Promise<void> {
  if (actor.accountId === null || actor.officialId !== null) return
  if (canSome(ability, 'read', 'AnnualAuditPlan') || canSome(ability, 'read', 'Engagement')) return
  const part = await findLatestAssessorSelection(deps.db, actor.accountId)
  if (!part) return
  const state = assessorSelectionState(part, deps.clock.today())
  if (state === 'to-come') throw forbidden('assessor.notYet', {day: part.fromDay})
  throw forbidden('assessor.timeOver', {day: part.endedOn ?? part.toDay})
}
