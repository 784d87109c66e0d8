// Simulates the participants of an example appraisal round. Each appraiser handles all their forms in one transaction.
import {type Actor, type Deps, type Tx, transact} from '#core'
import {acknowledgeAppraisal, reviewAppraisal} from '#modules/performance/appraisal/appraisal.actions.ts'
import {
  saveAppraisalIndicators,
  saveAppraisalSelfAssessment,
  scoreAppraisalSegment,
} from '#modules/performance/appraisal/share.actions.ts'
import type {AppraisalRoundTable} from '#modules/performance/appraisal/tables.ts'
import {loadActorByUsername} from '#services/accounts'
import {buildDemoCaller} from '../acting.ts'
import {
  type DemoAppraisalSegment,
  listAppraisalsAwaitingRole,
  listDemoAppraisalSegments,
  mapItemIdsByAppraisalSegment,
} from './calibration.store.ts'
import {appraisalsText as text} from './texts/index.ts'

type Superior = {officialId: string | null; office: string | null; name: string}

/** Most officials of the example have no account, so they act without one. */
const actorWithoutAccount = (officialId: string, name: string): Actor => ({
  kind: 'account',
  accountId: null,
  name,
  officialId,
  grants: [],
  mandates: [],
})

async function runAsOfficial(deps: Deps, {officialId, name}: Superior, act: (tx: Tx) => Promise<void>): Promise<void> {
  const actor =
    officialId === null ? await loadActorByUsername(deps, 'governor') : actorWithoutAccount(officialId, name)
  await transact(deps, await buildDemoCaller(deps, actor), act)
}

const indicators = [
  {name: text.actionPlan.name, target: text.actionPlan.target, weight: 6000},
  {name: text.service.name, target: text.service.target, weight: 4000},
]

const assessorOf = ({assessorId, assessorOffice, assessorName}: DemoAppraisalSegment): Superior => ({
  officialId: assessorId,
  office: assessorOffice,
  name: assessorName,
})

async function forEachAppraiser(
  shares: DemoAppraisalSegment[],
  act: (superior: Superior, own: DemoAppraisalSegment[], at: number) => Promise<void>,
) {
  const groups = [...Map.groupBy(shares, ({assessorId, assessorOffice}) => assessorId ?? assessorOffice ?? '').values()]
  for (const [at, own] of groups.entries()) if (own[0]) await act(assessorOf(own[0]), own, at)
}

/** Has the appraisers agree the indicators on their forms. `takesPart` selects appraisers by index. */
export async function seedAgreedIndicators(
  deps: Deps,
  round: AppraisalRoundTable,
  takesPart: (at: number) => boolean = () => true,
): Promise<void> {
  await forEachAppraiser(await listDemoAppraisalSegments(deps.db, round.id), async (superior, own, at) => {
    if (!takesPart(at)) return
    await runAsOfficial(deps, superior, async (tx) => {
      for (const {id: shareId, appraisalId, version} of own)
        await saveAppraisalIndicators(tx, {appraisalId, shareId}, {indicators, agreed: true, version})
    })
  })
}

/** One official in three assesses their own work. */
export async function seedSelfAppraisals(deps: Deps, round: AppraisalRoundTable): Promise<void> {
  const items = await mapItemIdsByAppraisalSegment(deps.db, round.id)
  const some = (await listDemoAppraisalSegments(deps.db, round.id)).filter((_, at) => at % 3 === 0)
  for (const {id: shareId, appraisalId, version, officialId, officialName} of some) {
    const own = (items.get(shareId) ?? []).map((id, place) => ({id, level: place % 4 === 0 ? 400 : 500, note: null}))
    const comment = text.selfAssessment
    await runAsOfficial(deps, {officialId, office: null, name: officialName}, (tx) =>
      saveAppraisalSelfAssessment(tx, {appraisalId, shareId}, {levels: own, comment, finished: true, version}),
    )
  }
}

/**
 * Demo appraisal scores, where 420 means 4.20 out of 5. They are spread as in a real office: most are good, a few
 * outstanding and hardly any low.
 */
const levels = [420, 450, 385, 470, 410, 435, 360, 455, 425, 480, 395, 440, 405, 460, 330, 415, 445, 430, 375, 290]

export async function seedAppraisalScores(deps: Deps, round: AppraisalRoundTable): Promise<void> {
  const items = await mapItemIdsByAppraisalSegment(deps.db, round.id)
  let turn = 0
  await forEachAppraiser(await listDemoAppraisalSegments(deps.db, round.id), (superior, own, at) =>
    runAsOfficial(deps, superior, async (tx) => {
      for (const {id: shareId, appraisalId, version} of own) {
        const level = Math.min(500, (levels[turn++ % levels.length] ?? 400) + (at % 5) * 8 - 16)
        const itemLevels = (items.get(shareId) ?? []).map((id, place) => ({
          id,
          level: Math.min(500, level + ((place % 3) - 1) * 15),
          note: null,
        }))
        await scoreAppraisalSegment(
          tx,
          {appraisalId, shareId},
          {levels: itemLevels, comment: null, finished: true, version},
        )
      }
    }),
  )
}

/** Has all reviewers agree with the scores, starting with the nearest superior. */
export async function seedAppraisalReviews(deps: Deps, round: AppraisalRoundTable): Promise<void> {
  for (const place of ['reviewer', 'upper'] as const) {
    const forms = await listAppraisalsAwaitingRole(deps.db, round.id, place)
    for (const own of Map.groupBy(forms, ({superiorId}) => superiorId ?? '').values()) {
      const [{superiorId, superiorName} = {superiorId: null, superiorName: ''}] = own
      await runAsOfficial(deps, {officialId: superiorId, office: null, name: superiorName}, async (tx) => {
        for (const {id, version} of own) await reviewAppraisal(tx, id, {agrees: true, reason: null, version})
      })
    }
  }
}

/** Most officials acknowledge their result within days. */
export async function seedResultAcknowledgements(deps: Deps, round: AppraisalRoundTable): Promise<void> {
  const forms = await listAppraisalsAwaitingRole(deps.db, round.id, 'official')
  for (const {id, version, superiorId, superiorName} of forms.slice(0, 40))
    await runAsOfficial(deps, {officialId: superiorId, office: null, name: superiorName}, (tx) =>
      acknowledgeAppraisal(tx, id, version),
    )
}
