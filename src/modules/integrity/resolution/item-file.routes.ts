// The file of one accused, for those who decide on his item, and for that meeting only.

import {type Deps, recordSeen} from '#core'
import {idsOf, notFound} from '#lib'
import {itemBefore} from '#modules/committee'
import {showIssued} from '#services/documents'
import {fileById, filesForMany, sendFile} from '#services/files'
import {type Ctx, pageHead, type Routes, show, translatorFor} from '#web'
import {dockets, dossierOf, stepRowsOf} from '../docket/docket.store.ts'
import {stepSubject} from '../docket/docket.ts'
import {concernsOf} from '../docket/guard.ts'
import {describeSummary, stepTemplate, withPost} from '../step/paper.ts'
import {unadmitted} from './admission.ts'
import {unbarredDocketOf} from './item-file.store.ts'
import {fileOf, itemFilePath} from './resolution.ts'

export function itemFileRoutes(router: Routes, deps: Deps): void {
  const base = itemFilePath(':item')
  router.get(base, (ctx) => showFile(ctx, deps))
  router.get(`${base}/steps/:step/paper`, (ctx) => showDocument(ctx, deps))
  router.get(`${base}/files/:file`, (ctx) => download(ctx, deps))
}

/** @throws Refusal not-found */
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
  // a kinship that was entered a moment ago has set no bar yet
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
        facts: describeSummary(JSON.parse(said), t).map((fact) => ({...fact, href: null, note: null})),
        files: (files.get(id) ?? []).map((file) => ({...file, href: `${path}/files/${file.id}`})),
        paper: paper === null ? null : `${path}/steps/${id}/paper`,
      })),
  })
}

async function showDocument(ctx: Ctx, deps: Deps): Promise<void> {
  const {item, steps, seen} = await openFile(ctx, deps)
  const step = steps.find(({id}) => id === ctx.params.step)
  if (!step) throw notFound()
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
