import {type Deps, recordReadAccess, type Translate} from '#core'
import {notFound} from '#lib'
import {showIssuedDocument} from '#services/documents'
import {holidayCalendar} from '#services/settings'
import {type Ctx, pageHead, type Routes, show, translatorFor} from '#web'
import {calculateDeadlineTiming} from '../clock/clock.ts'
import {listDocketDeadlines} from '../clock/clocks.ts'
import {dockets, loadDossiers} from '../docket/docket.store.ts'
import type {DocketStep, Dossier} from '../docket/dossier.ts'
import type {AccusedTable, DocketTable} from '../docket/tables.ts'
import {loadDisciplineLaw} from '../law.ts'
import {issuedStepDocumentTemplate} from '../step/issued-paper.ts'
import {buildAmendmentNotices} from '../step/paper.ts'
import {findStepIdsWithDocuments, selectCasesServedOnAccused, wasServedAsAccused} from './own.store.ts'
import {type AccusedVisibleStep, listStepsVisibleToAccused, ownCasesPath} from './own.ts'

/** A case as the accused sees it. `due` lists the deadlines of the actions that the accused can still take. */
type ServedCase = {
  docket: DocketTable
  who: AccusedTable
  own: AccusedVisibleStep[]
  due: {name: string; lastDay: string}[]
}

function formatStepOutcome(step: DocketStep, who: AccusedTable, t: Translate): string | null {
  if (step.kind === 'discharged' || step.kind === 'appeal-decided')
    return t(`dockets.own.outcome.${step.details.outcome}`)
  const opinion = step.kind === 'inquiry-reported' && step.details.opinions.find(({accusedId}) => accusedId === who.id)
  return opinion ? t(`dockets.own.guilt.${opinion.guilt}`) : null
}

/**
 * Builds the page on which an accused sees the documents served on them. Of the docket itself it shows only the
 * reference number, which those documents already carry.
 */
function ownCasesPage(served: readonly ServedCase[], documents: ReadonlySet<string>, t: Translate) {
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
        href: shows === 'paper' && documents.has(step.id) ? `${ownCasesPath}/${step.id}` : null,
        outcome: shows === 'outcome' ? formatStepOutcome(step, who, t) : null,
      })),
    })),
    empty: {why: t('dockets.own.none'), todo: t('dockets.own.ask'), action: null},
  }
}

export function ownCaseRoutes(router: Routes, deps: Deps): void {
  router.get(ownCasesPath, async (ctx) => show(ctx, deps, 'integrity/own/index', await loadOwnCasesPage(ctx, deps)))
  router.get(`${ownCasesPath}/:step`, (ctx) => showDocument(ctx, deps))
}

async function loadServedCases(ctx: Ctx, deps: Deps): Promise<ServedCase[]> {
  const {db} = deps
  const today = deps.clock.today()
  const {actor} = ctx.state.caller
  if (!(await wasServedAsAccused(db, actor))) return []
  const rows = await selectCasesServedOnAccused(db, actor).selectAll('docket').orderBy('docket.id', 'desc').execute()
  const [dossiers, law, calendar] = await Promise.all([
    loadDossiers(db, rows),
    loadDisciplineLaw({deps, db}),
    holidayCalendar(db),
  ])
  const dueOf = (dossier: Dossier, id: string) =>
    listDocketDeadlines(dossier, law, today).flatMap((clock) => {
      const {state, lastDay} = calculateDeadlineTiming(clock, calendar, today)
      return clock.whose === 'person' && clock.accusedId === id && state === 'running'
        ? {name: clock.name, lastDay}
        : []
    })
  return dossiers.flatMap((dossier) =>
    dossier.accused
      .filter(({officialId}) => officialId === actor.officialId)
      .map((who) => ({
        docket: dossier.docket,
        who,
        own: listStepsVisibleToAccused({...dossier, who}),
        due: dueOf(dossier, who.id),
      })),
  )
}

const findReadableDocumentIds = ({db}: Deps, served: readonly ServedCase[]) =>
  findStepIdsWithDocuments(
    db,
    served.flatMap(({own}) => own.flatMap(({step, shows}) => (shows === 'paper' ? step.id : []))),
  )

async function loadOwnCasesPage(ctx: Ctx, deps: Deps) {
  const served = await loadServedCases(ctx, deps)
  if (served.length > 0)
    await recordReadAccess(deps, ctx.state.caller, async (tx) => {
      for (const {docket} of served) dockets.tell(tx, docket, 'viewed')
    })
  return ownCasesPage(served, await findReadableDocumentIds(deps, served), translatorFor(ctx))
}

async function showDocument(ctx: Ctx, deps: Deps): Promise<void> {
  const id = String(ctx.params.step)
  const served = await loadServedCases(ctx, deps)
  const found = served
    .flatMap(({docket, own}) => own.map(({step}) => ({docket, step})))
    .find(({step}) => step.id === id)
  if (!found || !(await findReadableDocumentIds(deps, served)).has(id)) throw notFound()
  const after = {step: found.step.kind}
  await recordReadAccess(deps, ctx.state.caller, async (tx) => dockets.tell(tx, found.docket, 'viewed', {after}))
  const steps = served.flatMap(({own}) => own.map(({step}) => step))
  const since = buildAmendmentNotices(steps, id, translatorFor(ctx))
  await showIssuedDocument(ctx, deps, issuedStepDocumentTemplate, id, {back: ownCasesPath, since, latestOnly: true})
}
