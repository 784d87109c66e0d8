// Records in the trail every page that an external assessor opens. Once his time is over, he is told so.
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
    // recorded before any of the page is sent
    if (ctx.method === 'GET' && ctx.status === 200) await noteView(deps, caller, assessmentId, ctx.path)
  }

/** The assessment through which an account sees the page; null for everybody but external assessors. */
function assessmentOf({grants}: Actor, path: string): string | null {
  const assessmentIds = grants.flatMap(({role, scopeKind, scopeId}) =>
    role === 'external-assessor' && scopeKind === 'quality-assessment' ? (scopeId ?? []) : [],
  )
  return assessmentIds.find((id) => path.includes(id)) ?? assessmentIds[0] ?? null
}

/** Pages that are in the trail already, by account, page and day. */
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

/** The ids of the records that an address names, with the trail's names for them. */
const recordsIn = (path: string): Record<string, string> =>
  Object.fromEntries(
    Object.entries(places).flatMap(([field, place]) => {
      const id = place.exec(path)?.[1]
      return id ? [[field, id]] : []
    }),
  )

/** Tells former assessors since when their time is over, and future ones when it begins. @throws Refusal forbidden */
async function refuseOutsideTerm(deps: Deps, {actor, ability}: Caller): Promise<void> {
  if (actor.accountId === null || actor.officialId !== null) return
  if (canSome(ability, 'read', 'AnnualAuditPlan') || canSome(ability, 'read', 'Engagement')) return
  const part = await lastPartOf(deps.db, actor.accountId)
  if (!part) return
  const state = stateOf(part, deps.clock.today())
  if (state === 'to-come') throw forbidden('assessor.notYet', {day: part.fromDay})
  throw forbidden('assessor.timeOver', {day: part.endedOn ?? part.toDay})
}
