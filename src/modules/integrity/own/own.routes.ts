import {type Deps, recordSeen, type Translate} from '#core'
import {notFound} from '#lib'
import {showIssued} from '#services/documents'
import {listRoutes} from '#services/lists'
import {holidayCalendar} from '#services/settings'
import {type Ctx, pageHead, type Routes, translatorFor} from '#web'
import {timingOf} from '../clock/clock.ts'
import {clocksOf} from '../clock/clocks.ts'
import {dockets, dossiersOf} from '../docket/docket.store.ts'
import type {Dossier, Step} from '../docket/dossier.ts'
import type {AccusedTable, DocketTable} from '../docket/tables.ts'
import {lawOf} from '../law.ts'
import {amendmentNotes, stepTemplate} from '../step/paper.ts'
import {isServed, servedOn, withDocuments} from './own.store.ts'
import {type Own, ownPath, ownSteps} from './own.ts'

/** A case as the accused sees it. `due` lists the deadlines of the actions that the accused can still take. */
type Served = {docket: DocketTable; who: AccusedTable; own: Own[]; due: {name: string; lastDay: string}[]}

function outcomeOf(step: Step, who: AccusedTable, t: Translate): string | null {
  if (step.kind === 'discharged' || step.kind === 'appeal-decided')
    return t(`dockets.own.outcome.${step.details.outcome}`)
  const opinion = step.kind === 'inquiry-reported' && step.details.opinions.find(({accusedId}) => accusedId === who.id)
  return opinion ? t(`dockets.own.guilt.${opinion.guilt}`) : null
}

/**
 * Builds the page on which an accused sees the documents served on them. Of the docket itself it shows only the
 * reference number, which those documents already carry.
 */
function ownPage(served: readonly Served[], documents: ReadonlySet<string>, t: Translate) {
  return {
    ...pageHead(t('dockets.own.title')),
    lead: t('dockets.own.lead'),
    matters: served.map(({docket: {reference}, who, own, due}) => ({
      title: t('docket.title', {reference}),
      due: due.map(({name, lastDay}) => ({name, lastDay, label: t(`deadline.${name}.name`)})),
      items: own.map(({step, shows}) => ({
        kind: step.kind,
        what: t(step.kind === 'inquiry-reported' ? 'dockets.own.result' : `docket.step.${step.kind}`),
        onDay: step.onDay,
        letter: shows === 'paper' ? step.letter : null,
        href: shows === 'paper' && documents.has(step.id) ? `${ownPath}/${step.id}` : null,
        outcome: shows === 'outcome' ? outcomeOf(step, who, t) : null,
      })),
    })),
    empty: {why: t('dockets.own.none'), todo: t('dockets.own.ask'), action: null},
  }
}

export function ownRoutes(router: Routes, deps: Deps): void {
  listRoutes(router, deps, {path: ownPath, view: 'integrity/own/index', page: (ctx) => loadOwn(ctx, deps)})
  router.get(`${ownPath}/:step`, (ctx) => showDocument(ctx, deps))
}

async function servedOf(ctx: Ctx, deps: Deps): Promise<Served[]> {
  const {db} = deps
  const today = deps.clock.today()
  const {actor} = ctx.state.caller
  if (!(await isServed(db, actor))) return []
  const rows = await servedOn(db, actor).selectAll('docket').orderBy('docket.id', 'desc').execute()
  const [dossiers, law, calendar] = await Promise.all([dossiersOf(db, rows), lawOf({deps, db}), holidayCalendar(db)])
  const dueOf = (dossier: Dossier, id: string) =>
    clocksOf(dossier, law, today).flatMap((clock) => {
      const {state, lastDay} = timingOf(clock, calendar, today)
      return clock.whose === 'person' && clock.accusedId === id && state === 'running'
        ? {name: clock.name, lastDay}
        : []
    })
  return dossiers.flatMap((dossier) =>
    dossier.accused
      .filter(({officialId}) => officialId === actor.officialId)
      .map((who) => ({docket: dossier.docket, who, own: ownSteps({...dossier, who}), due: dueOf(dossier, who.id)})),
  )
}

const documentsOf = ({db}: Deps, served: readonly Served[]) =>
  withDocuments(
    db,
    served.flatMap(({own}) => own.flatMap(({step, shows}) => (shows === 'paper' ? step.id : []))),
  )

async function loadOwn(ctx: Ctx, deps: Deps) {
  const served = await servedOf(ctx, deps)
  if (served.length > 0)
    await recordSeen(deps, ctx.state.caller, async (tx) => {
      for (const {docket} of served) dockets.tell(tx, docket, 'viewed')
    })
  return ownPage(served, await documentsOf(deps, served), translatorFor(ctx))
}

async function showDocument(ctx: Ctx, deps: Deps): Promise<void> {
  const id = String(ctx.params.step)
  const served = await servedOf(ctx, deps)
  const found = served
    .flatMap(({docket, own}) => own.map(({step}) => ({docket, step})))
    .find(({step}) => step.id === id)
  if (!found || !(await documentsOf(deps, served)).has(id)) throw notFound()
  const after = {step: found.step.kind}
  await recordSeen(deps, ctx.state.caller, async (tx) => dockets.tell(tx, found.docket, 'viewed', {after}))
  const steps = served.flatMap(({own}) => own.map(({step}) => step))
  const since = amendmentNotes(steps, id, translatorFor(ctx))
  await showIssued(ctx, deps, stepTemplate, id, {back: ownPath, since, latestOnly: true})
}
