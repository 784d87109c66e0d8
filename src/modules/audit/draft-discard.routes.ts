import {can, type Deps, type Translate, type Tx, transact} from '#core'
import {conflict, forbidden, notFound} from '#lib'
import {type Ctx, callerOf, type FormState, formPage, formRoute, type Routes, show, translatorFor} from '#web'
import {readForm} from '#web/fields'
import {charterOf} from './charter/audit-charter.routes.ts'
import {charterPath, chartersPath} from './charter/audit-charter.ts'
import {discardCharterDraft, discardLongTermDraft, discardPlanDraft} from './draft-discard.actions.ts'
import {type DraftDiscard, draftDiscard} from './draft-discard.ts'
import {longTermName} from './long-term-plan/long-term-audit-plan.page.ts'
import {longTermPlanPath, longTermPlansPath} from './long-term-plan/long-term-audit-plan.ts'
import {longTermDraftOf} from './long-term-plan/long-term-plan-of.routes.ts'
import {nameOf} from './plan/annual-audit-plan.page.ts'
import {editionsOfPlans} from './plan/annual-audit-plan.store.ts'
import {planPath, plansPath} from './plan/annual-audit-plan.ts'
import {draftedPlan} from './plan/read-plan.ts'

/** What the form needs to know about a draft. */
type Draft = {name: string; list: {label: string; href: string}; back: string; version: number}

type Kind = {
  list: string
  /**
   * The draft named by the address, for those who may edit it.
   * @throws Refusal not-found, forbidden; conflict: not a draft
   */
  find(ctx: Ctx, deps: Deps, formState: FormState, t: Translate): Promise<Draft>
  /** @returns the address of the next page */
  discard(tx: Tx, id: string, input: DraftDiscard): Promise<string>
}

const annualPlan: Kind = {
  list: plansPath,
  async find(ctx, deps, formState, t) {
    const plan = await draftedPlan(ctx, deps, formState)
    const [edition] = await editionsOfPlans(deps.db, [plan.id])
    if (!edition) throw notFound()
    const year = nameOf(plan.fiscalYear, t)
    return {
      name: edition.number > 1 ? `${year} ${t('audit.plan.editionNumber', {number: edition.number})}` : year,
      list: {label: t('audit.plan.many'), href: plansPath},
      back: planPath(plan.id),
      version: edition.version,
    }
  },
  discard: async (tx, id, input) => ((await discardPlanDraft(tx, id, input)) ? plansPath : planPath(id)),
}

const longTermPlan: Kind = {
  list: longTermPlansPath,
  async find(ctx, deps, formState, t) {
    const row = await longTermDraftOf(ctx, deps, 'draft', formState)
    return {
      name: `${longTermName(row, t)} ${t('audit.longTerm.edition', {edition: row.edition})}`,
      list: {label: t('audit.longTerm.one'), href: longTermPlansPath},
      back: longTermPlanPath(row.id),
      version: row.version,
    }
  },
  async discard(tx, id, input) {
    await discardLongTermDraft(tx, id, input)
    return longTermPlansPath
  },
}

const charter: Kind = {
  list: chartersPath,
  async find(ctx, deps, formState, t) {
    const row = await charterOf(ctx, deps)
    if (!can(ctx.state.caller.ability, 'draft', 'AuditCharter', row)) throw forbidden()
    if (row.state !== 'draft' && formState.values === null) throw conflict('audit.problem.notADraft')
    return {
      name: t('audit.charter.edition', {edition: row.edition}),
      list: {label: t('audit.charter.one'), href: chartersPath},
      back: charterPath(row.id),
      version: row.version,
    }
  },
  async discard(tx, id, input) {
    await discardCharterDraft(tx, id, input)
    return chartersPath
  },
}

/** Lets people discard drafts of plans and charters, with a reason. */
export function draftDiscardRoutes(router: Routes, deps: Deps): void {
  for (const kind of [annualPlan, longTermPlan, charter])
    formRoute(router, {
      path: `${kind.list}/:id/removal`,
      show: (ctx, formState) => showForm(ctx, deps, kind, formState),
      submit: (ctx) => submit(ctx, deps, kind),
    })
}

async function showForm(ctx: Ctx, deps: Deps, kind: Kind, formState: FormState): Promise<void> {
  const t = translatorFor(ctx)
  const {name, list, back, version} = await kind.find(ctx, deps, formState, t)
  const labels = {
    title: t('audit.discard.title'),
    lead: t('audit.discard.lead', {name}),
    verb: t('audit.discard.submit'),
  }
  const place = {
    ...labels,
    above: [list, {label: name, href: back}],
    action: `${back}/removal`,
    back,
    version,
    grave: true as const,
  }
  const fields = [{name: 'reason', kind: 'textarea', label: 'audit.discard.reason', max: 2000}] as const
  show(ctx, deps, 'form', formPage(place, fields, formState, t), formState.status)
}

/** If the form was sent twice, the draft is gone already, which is not an error. So its existence is checked later. */
async function submit(ctx: Ctx, deps: Deps, kind: Kind) {
  const location = await transact(deps, callerOf(ctx), async (tx) =>
    kind.discard(tx, String(ctx.params.id), readForm(draftDiscard, ctx.state.body)),
  )
  return {location, flash: {key: 'audit.said.draftDiscarded'}}
}
