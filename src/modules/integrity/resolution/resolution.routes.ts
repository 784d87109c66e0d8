// Routes that put a disciplinary case on the sub-commission's agenda and show its case bundle to the members.
import {type Deps, type Reader, recordSeen} from '#core'
import {conflict, idsOf, notFound, orNotFound, readJson} from '#lib'
import {itemBefore, mattersOf, meetingsAhead, placePastSecretary} from '#modules/committee'
import {showIssued} from '#services/documents'
import {fileById, filesForMany, sendFile} from '#services/files'
import type {Day} from '#thai'
import {type Ctx, field, pageHead, type Routes, show, translatorFor} from '#web'
import {dockets, dossierOf, stepRowsOf} from '../docket/docket.store.ts'
import {stepPath, stepSubject} from '../docket/docket.ts'
import {docketForms} from '../docket/docket-form.ts'
import type {Dossier, StepSummary} from '../docket/dossier.ts'
import {concernsOf} from '../docket/guard.ts'
import {lockDocketFor, openDocket} from '../docket/lock.ts'
import {describeSummary, stepTemplate, withPost} from '../step/paper.ts'
import {unadmitted} from './admission.ts'
import {coverRoutes} from './cover.routes.ts'
import {unbarredDocketOf} from './item-file.store.ts'
import {isUnattended} from './resolution.panel.ts'
import {fileOf, itemFilePath} from './resolution.ts'

export function resolutionRoutes(router: Routes, deps: Deps): void {
  const base = itemFilePath(':item')
  router.get(base, (ctx) => showFile(ctx, deps))
  router.get(`${base}/steps/:step/paper`, (ctx) => showDocument(ctx, deps))
  router.get(`${base}/files/:file`, (ctx) => download(ctx, deps))
  coverRoutes(router, deps)
  const {db, clock} = deps
  const form = docketForms(router, deps, 'verdict')
  // If every secretary is excluded from the docket, the case manager puts the matter on an agenda.
  form('placing', {
    path: `${stepPath(':id', ':step')}/placing`,
    async load(ctx) {
      const opened = await openDocket(ctx, deps, 'edit')
      const {offer} = await matterOf(db, opened, ctx.params.step)
      return {...opened, meetings: await meetingsAhead(db, offer.committeeId, clock.today())}
    },
    async requireOpen(opened, {params}) {
      await unattendedOffer({db, today: clock.today()}, opened, params.step)
      if (opened.meetings.length === 0) throw conflict('verdict.problem.noMeeting')
    },
    fields: {meetingId: field.reference({kind: 'radios', label: 'offer.field.meeting'})},
    widgets: ({meetings}, t) => ({
      meetingId: {
        options: meetings.map(({id, number, year, heldOn: day}) => ({
          value: id,
          label: t('verdict.meeting', {number, year, day}),
        })),
      },
    }),
    values: ({meetings}) => ({meetingId: meetings[0]?.id}),
    page: (_, t) => ({title: t('verdict.place'), lead: t('verdict.unattended'), verb: t('verdict.place')}),
    async run(tx, {docket}, {meetingId}, {param}) {
      const offer = await unattendedOffer(tx, await lockDocketFor(tx, docket.id, 'edit'), param('step'))
      await placePastSecretary(tx, offer.id, meetingId)
    },
    flash: 'verdict.said.placed',
  })
}

/**
 * Returns the committee matter that a step of this docket created.
 * @throws Refusal not-found if there is none.
 */
async function matterOf(db: Reader, {steps}: Dossier, stepId: string | undefined) {
  const ids = steps.flatMap(({id}) => (id === stepId ? id : []))
  const [matter] = await mattersOf(db, stepSubject, ids)
  if (!matter) throw notFound()
  return matter
}

/**
 * Returns a step's proposed agenda item, provided that no secretary can put it on an agenda.
 * @throws Refusal not-found; conflict if it is already on an agenda or a secretary can place it.
 */
async function unattendedOffer(now: {db: Reader; today: Day}, dossier: Dossier, stepId: string | undefined) {
  const matter = await matterOf(now.db, dossier, stepId)
  if (!(await isUnattended(now, dossier, matter))) throw conflict('docket.problem.notNow')
  return matter.offer
}


/**
 * Loads the case bundle of one accused for a user who decides on its agenda item. The access applies to that meeting
 * only.
 * @throws Refusal not-found for anyone else.
 */
async function openFile(ctx: Ctx, deps: Deps) {
  const {db} = deps
  const {caller} = ctx.state
  const today = deps.clock.today()
  const item = await itemBefore(db, caller.ability, stepSubject, String(ctx.params.item), today)
  const docket = item && (await unbarredDocketOf(db, caller.ability, item.sourceId ?? ''))
  if (!item || !docket) throw notFound()
  const dossier = await dossierOf(db, docket)
  const sent = dossier.steps.find(({id}) => id === item.sourceId)
  const who = dossier.accused.find(({id}) => id === sent?.accusedId)
  // Check the user's involvement directly, because a family relationship entered a moment ago has not yet created an
  // exclusion.
  const [why] = await concernsOf({db, today}, dossier, [caller.actor])
  const [unsure] = await unadmitted(db, dossier, [caller.actor.accountId ?? ''])
  if (!who || why || unsure) throw notFound()
  const seen = (step?: string) => {
    const after = {name: who.name, meeting: `${item.number}/${item.year}`, ...(step && {step})}
    return recordSeen(deps, caller, async (tx) => dockets.tell(tx, docket, 'viewed', {after}))
  }
  return {item, who, steps: fileOf({...dossier, who}), docket, seen}
}

async function showFile(ctx: Ctx, deps: Deps): Promise<void> {
  const {item, who, steps, docket, seen} = await openFile(ctx, deps)
  await seen()
  const t = translatorFor(ctx)
  const path = itemFilePath(item.id)
  const ids = idsOf(steps)
  const [rows, files] = await Promise.all([stepRowsOf(deps.db, docket.id), filesForMany(deps, stepSubject, ids, t)])
  const title = t('verdict.file.title')
  const meeting = `/meetings/${item.meetingId}`
  show(ctx, deps, 'integrity/resolution/file', {
    ...pageHead(
      title,
      {label: t('verdict.meeting', {number: item.number, year: item.year, day: item.heldOn}), href: meeting},
      {label: item.title, href: `${meeting}/items/${item.id}`},
    ),
    lead: withPost(who),
    steps: ids
      .flatMap((id) => rows.filter((row) => row.id === id))
      .toReversed()
      .map(({id, kind, onDay, letter, words: text, said, paper, recordedByName: by}) => ({
        id,
        kind,
        what: t(`docket.step.${kind}`),
        onDay,
        letter,
        words: text,
        by,
        facts: describeSummary(readJson<StepSummary>(said), t).map((fact) => ({...fact, href: null, note: null})),
        files: (files.get(id) ?? []).map((file) => ({...file, href: `${path}/files/${file.id}`})),
        paper: paper === null ? null : `${path}/steps/${id}/paper`,
      })),
  })
}

async function showDocument(ctx: Ctx, deps: Deps): Promise<void> {
  const {item, steps, seen} = await openFile(ctx, deps)
  const step = orNotFound(steps.find(({id}) => id === ctx.params.step))
  await seen(step.kind)
  await showIssued(ctx, deps, stepTemplate, step.id, {back: itemFilePath(item.id), latestOnly: true})
}

async function download(ctx: Ctx, deps: Deps): Promise<void> {
  const {steps, seen} = await openFile(ctx, deps)
  const file = await fileById(deps.db, String(ctx.params.file))
  const step = file?.subject === stepSubject && steps.find(({id}) => id === file.subjectId)
  if (!file || !step) throw notFound()
  await seen(step.kind)
  await sendFile(ctx, deps, file, true)
}
