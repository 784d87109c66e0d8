// Records in the audit trail every page that an external assessor opens, and explains the refusal once the assessor's
// access period has ended.
import {type Actor, type Caller, canSome, type Deps, type Module, type RecordKind, transact} from '#core'
import {dayBegan, forbidden} from '#lib'
import {assessments} from '../assessment/assessment.store.ts'
import {stateOf, teamPath} from './assessor.ts'
import {lastPartOf} from './selection.store.ts'

export const viewSubject = 'AssessorView'

export const viewRecord: Record<string, RecordKind> = {
  [viewSubject]: {
    label: 'assessor.record.view',
    readable: assessments.readable,
    href: teamPath,
    names: assessments.names,
  },
}

type Passes = NonNullable<Module['middleware']>

const ofTheOffice = /^\/(audit|files|decisions)(\/|$)/

export const assessorsSeen: Passes = (deps) =>
  async function seeAssessors(ctx, next) {
    const {caller, account} = ctx.state
    if (!account || !ofTheOffice.test(ctx.path)) return next()
    const assessmentId = assessmentOf(caller.actor, ctx.path)
    if (assessmentId === null) {
      await refuseOutsideTerm(deps, caller)
      return next()
    }
    await next()
    // The view is recorded before the response is sent.
    if (ctx.method === 'GET' && ctx.status === 200) await noteView(deps, caller, assessmentId, ctx.path)
  }

/**
 * Returns the ID of the assessment that gives an external assessor access to a page. Returns null for all other users.
 */
function assessmentOf({grants}: Actor, path: string): string | null {
  const assessmentIds = grants.flatMap(({role, scopeKind, scopeId}) =>
    role === 'external-assessor' && scopeKind === 'quality-assessment' ? (scopeId ?? []) : [],
  )
  return assessmentIds.find((id) => path.includes(id)) ?? assessmentIds[0] ?? null
}

/** A cache of the page views already recorded in the audit trail, keyed by account, page and date. */
const noted = new WeakMap<object, Set<string>>()
const maxCached = 20_000

async function noteView(deps: Deps, caller: Caller, assessmentId: string, path: string): Promise<void> {
  const known = noted.get(deps.db) ?? new Set<string>()
  noted.set(deps.db, known)
  const look = `${caller.actor.accountId} ${path} ${dayBegan(deps.clock.now())}`
  if (known.has(look)) return
  await transact(deps, caller, async (tx) =>
    tx.record({
      type: 'quality.assessor.viewed',
      subject: viewSubject,
      subjectId: assessmentId,
      unitId: null,
      after: {...recordsIn(path), page: path},
    }),
  )
  if (known.size >= maxCached) known.clear()
  known.add(look)
}

const places = {
  engagementId: /^\/audit\/engagements\/(\w{26})/,
  workingPaperId: /\/papers\/(\w{26})/,
  findingId: /^\/audit\/findings\/(\w{26})/,
}

/** Extracts the record IDs from a URL path, keyed by their field names in the audit trail. */
const recordsIn = (path: string): Record<string, string> =>
  Object.fromEntries(
    Object.entries(places).flatMap(([field, place]) => {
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
  const part = await lastPartOf(deps.db, actor.accountId)
  if (!part) return
  const state = stateOf(part, deps.clock.today())
  if (state === 'to-come') throw forbidden('assessor.notYet', {day: part.fromDay})
  throw forbidden('assessor.timeOver', {day: part.endedOn ?? part.toDay})
}
