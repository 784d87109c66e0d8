import {type Deps, transact} from '#core'
import {forbidden, notFound} from '#lib'
import {fileById, filesFor, sendFile} from '#services/files'
import {type Ctx, fact, pageHead, type Routes, show, translatorFor} from '#web'
import {below, matterForms, reasonField, titled} from '../desk/matter-form.ts'
import {contactFields} from '../entry/entry.fields.ts'
import {identityParts} from '../entry/entry.ts'
import {showReceipt} from '../entry/receipt.page.ts'
import {matters, petitionerOf} from '../matter/matter.store.ts'
import {matterCrumbs, matterPath} from '../matter/matter.ts'
import {openMatter} from '../matter/opened.ts'
import {identityOf, petitionerSubject, revealedSince, revealMinutes} from '../matter/petitioner.ts'
import type {MatterTable} from '../matter/tables.ts'
import {hasRevealed} from '../telling/telling.store.ts'
import {contactProblems, correctPetitioner, replaceCode, revealPetitioner} from './petitioner.actions.ts'

export function petitionerRoutes(router: Routes, deps: Deps): void {
  const form = matterForms(router, deps, 'matter')
  form('desk.reveal', {
    path: below(':id', 'reveal'),
    fields: {reason: reasonField},
    page: (_, t) => titled('desk.reveal.title', t),
    run: (tx, {id}, input) => revealPetitioner(tx, deps.keys, id, input),
    respond: (revealed, matter, ctx) => showIdentity(ctx, deps, matter, revealed),
  })
  router.get(below(':id', 'reveal/files/:file'), (ctx) => sendSealed(ctx, deps))
  form('desk.code', {
    path: below(':id', 'code'),
    fields: {reason: reasonField},
    page: (_, t) => titled('desk.code.title', t),
    run: (tx, {id}, input) => replaceCode(tx, deps.keys, id, input),
    respond: (code, matter, ctx) => showReceipt(ctx, deps, matter, code),
  })
  form('desk.contact', {
    path: below(':id', 'contact'),
    fields: contactFields,
    values: ({petitionerKind, replyWay, mayShare}) => ({petitionerKind, replyWay, mayShare}),
    version: ({version}) => version,
    page: (_, t) => titled('desk.contact.title', t),
    check: async (input, matter, {state}) =>
      contactProblems(
        state.caller.ability,
        matter,
        identityOf(deps.keys, await petitionerOf(deps.db, matter.id)),
        input,
      ),
    run: (tx, {id}, input, {version}) => correctPetitioner(tx, deps.keys, id, input, version),
    flash: 'desk.said.contact',
  })
}

async function sendSealed(ctx: Ctx, deps: Deps): Promise<void> {
  const matter = await openMatter(ctx, deps, 'settle')
  const file = await fileById(deps.db, String(ctx.params.file))
  if (file?.subject !== petitionerSubject || file.subjectId !== matter.id) throw notFound()
  const {caller} = ctx.state
  if (!(await hasRevealed(deps.db, matter.id, caller.actor.accountId, revealedSince(deps.clock.now()))))
    throw forbidden('desk.sealed.closed')
  await transact(deps, caller, async (tx) => matters.tell(tx, matter, 'sealed-file-read'))
  await sendFile(ctx, deps, file, true)
}

type Revealed = Awaited<ReturnType<typeof revealPetitioner>>

async function showIdentity(ctx: Ctx, deps: Deps, matter: MatterTable, {identity, hasFiles}: Revealed): Promise<void> {
  const t = translatorFor(ctx)
  const files = hasFiles ? await filesFor(deps, petitionerSubject, matter.id, t) : []
  show(ctx, deps, 'damrongtham/desk/identity', {
    ...pageHead(t('matter.field.petitionerKind'), ...matterCrumbs(matter, t)),
    secret: matter.petitionerKind === 'secret',
    facts: identity && identityParts.map((part) => fact(t(`desk.field.${part}`), identity[part])),
    files: files.map((file) => ({...file, href: below(matter.id, `reveal/files/${file.id}`)})),
    minutes: revealMinutes,
    back: matterPath(matter.id),
  })
}
