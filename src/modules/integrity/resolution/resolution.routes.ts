// Routes that put a disciplinary case on the sub-commission's agenda and show its case bundle to the members.
import {type Deps, type Reader, recordReadAccess} from '#core'
import {conflict, notFound, orNotFound, pluckIds, readJson} from '#lib'
import {
  addToAgendaBypassingSecretary,
  findItemOfPendingMeeting,
  listOfferedMatters,
  listScheduledMeetings,
} from '#modules/committee'
import {showIssuedDocument} from '#services/documents'
import {fileById, listFileViewsByRecord, sendFile} from '#services/files'
import type {Day} from '#thai'
import {type Ctx, field, pageHead, type Routes, show, translatorFor} from '#web'
import {dockets, listDocketStepRows, loadDossier} from '../docket/docket.store.ts'
import {docketStepPath, docketStepSubject} from '../docket/docket.ts'
import {createDocketFormGroup} from '../docket/docket-form.ts'
import type {Dossier, StepSummary} from '../docket/dossier.ts'
import {loadDocketExclusionReasons} from '../docket/guard.ts'
import {lockDocketForAction, requireDocket} from '../docket/lock.ts'
import {issuedStepDocumentTemplate} from '../step/issued-paper.ts'
import {formatNamePositionAndAgency, translateStepSummary} from '../step/paper.ts'
import {findUnconfirmedAccounts} from './admission.ts'
import {docketCoverRoutes} from './cover.routes.ts'
import {findDocketUnlessExcluded} from './item-file.store.ts'
import {isProposalHiddenFromAllSecretaries} from './resolution.panel.ts'
import {caseBundlePath, listCaseBundleSteps} from './resolution.ts'

export function caseResolutionRoutes(router: Routes, deps: Deps): void {
  const base = caseBundlePath(':item')
  router.get(base, (ctx) => showCaseBundle(ctx, deps))
  router.get(`${base}/steps/:step/paper`, (ctx) => showDocument(ctx, deps))
  router.get(`${base}/files/:file`, (ctx) => download(ctx, deps))
  docketCoverRoutes(router, deps)
  const {db, clock} = deps
  const form = createDocketFormGroup(router, deps, 'verdict')
  // If every secretary is excluded from the docket, the case manager puts the matter on an agenda.
  form('placing', {
    path: `${docketStepPath(':id', ':step')}/placing`,
    async load(ctx) {
      const opened = await requireDocket(ctx, deps, 'edit')
      const {offer} = await requireMatterOfStep(db, opened, ctx.params.step)
      return {...opened, meetings: await listScheduledMeetings(db, offer.committeeId, clock.today())}
    },
    async requireOpen(opened, {params}) {
      await requireUnattendedOffer({db, today: clock.today()}, opened, params.step)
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
      const offer = await requireUnattendedOffer(tx, await lockDocketForAction(tx, docket.id, 'edit'), param('step'))
      await addToAgendaBypassingSecretary(tx, offer.id, meetingId)
    },
    flash: 'verdict.said.placed',
  })
}

/**
 * Returns the proposal for the committee's agenda that the docket step `stepId` created.
 * @throws Refusal not-found if there is none.
 */
async function requireMatterOfStep(db: Reader, {steps}: Dossier, stepId: string | undefined) {
  const ids = steps.flatMap(({id}) => (id === stepId ? id : []))
  const [matter] = await listOfferedMatters(db, docketStepSubject, ids)
  if (!matter) throw notFound()
  return matter
}

/**
 * Returns the agenda proposal that a docket step created, so that the case manager can schedule it. This is allowed
 * only when every committee secretary is barred from the docket.
 * @throws Refusal not-found; conflict if the proposal is already on an agenda or a secretary can schedule it.
 */
async function requireUnattendedOffer(now: {db: Reader; today: Day}, dossier: Dossier, stepId: string | undefined) {
  const matter = await requireMatterOfStep(now.db, dossier, stepId)
  if (!(await isProposalHiddenFromAllSecretaries(now, dossier, matter))) throw conflict('docket.problem.notNow')
  return matter.offer
}

/**
 * Loads the case documents about one accused person, for a user who will decide the case at a committee meeting. The
 * user has this access for that meeting only.
 * @throws Refusal not-found for anyone else.
 */
async function loadCaseBundle(ctx: Ctx, deps: Deps) {
  const {db} = deps
  const {caller} = ctx.state
  const today = deps.clock.today()
  const item = await findItemOfPendingMeeting(db, caller.ability, docketStepSubject, String(ctx.params.item), today)
  const docket = item && (await findDocketUnlessExcluded(db, caller.ability, item.sourceId ?? ''))
  if (!item || !docket) throw notFound()
  const dossier = await loadDossier(db, docket)
  const sent = dossier.steps.find(({id}) => id === item.sourceId)
  const who = dossier.accused.find(({id}) => id === sent?.accusedId)
  // Check the user's involvement directly, because a family relationship entered a moment ago has not yet created an
  // exclusion.
  const [why] = await loadDocketExclusionReasons({db, today}, dossier, [caller.actor])
  const [unconfirmed] = await findUnconfirmedAccounts(db, dossier, [caller.actor.accountId ?? ''])
  if (!who || why || unconfirmed) throw notFound()
  const seen = (step?: string) => {
    const after = {name: who.name, meeting: `${item.number}/${item.year}`, ...(step && {step})}
    return recordReadAccess(deps, caller, async (tx) => dockets.tell(tx, docket, 'viewed', {after}))
  }
  return {item, who, steps: listCaseBundleSteps({...dossier, who}), docket, seen}
}

async function showCaseBundle(ctx: Ctx, deps: Deps): Promise<void> {
  const {item, who, steps, docket, seen} = await loadCaseBundle(ctx, deps)
  await seen()
  const t = translatorFor(ctx)
  const path = caseBundlePath(item.id)
  const ids = pluckIds(steps)
  const [rows, files] = await Promise.all([
    listDocketStepRows(deps.db, docket.id),
    listFileViewsByRecord(deps, docketStepSubject, ids, t),
  ])
  const title = t('verdict.file.title')
  const meeting = `/meetings/${item.meetingId}`
  show(ctx, deps, 'integrity/resolution/file', {
    ...pageHead(
      title,
      {label: t('verdict.meeting', {number: item.number, year: item.year, day: item.heldOn}), href: meeting},
      {label: item.title, href: `${meeting}/items/${item.id}`},
    ),
    lead: formatNamePositionAndAgency(who),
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
        facts: translateStepSummary(readJson<StepSummary>(said), t).map((fact) => ({...fact, href: null, note: null})),
        files: (files.get(id) ?? []).map((file) => ({...file, href: `${path}/files/${file.id}`})),
        paper: paper === null ? null : `${path}/steps/${id}/paper`,
      })),
  })
}

async function showDocument(ctx: Ctx, deps: Deps): Promise<void> {
  const {item, steps, seen} = await loadCaseBundle(ctx, deps)
  const step = orNotFound(steps.find(({id}) => id === ctx.params.step))
  await seen(step.kind)
  await showIssuedDocument(ctx, deps, issuedStepDocumentTemplate, step.id, {
    back: caseBundlePath(item.id),
    latestOnly: true,
  })
}

async function download(ctx: Ctx, deps: Deps): Promise<void> {
  const {steps, seen} = await loadCaseBundle(ctx, deps)
  const file = await fileById(deps.db, String(ctx.params.file))
  const step = file?.subject === docketStepSubject && steps.find(({id}) => id === file.subjectId)
  if (!file || !step) throw notFound()
  await seen(step.kind)
  await sendFile(ctx, deps, file, true)
}
