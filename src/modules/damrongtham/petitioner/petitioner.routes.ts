import {type Deps, transact} from '#core'
import {forbidden, notFound} from '#lib'
import {fileById, listFileViews, sendFile} from '#services/files'
import {type Ctx, fact, pageHead, type Routes, show, translatorFor} from '#web'
import {buildTitleAndButtonLabels, createMatterFormGroup, matterSubpath, reasonField} from '../desk/matter-form.ts'
import {petitionerContactFields} from '../entry/entry.fields.ts'
import {petitionerIdentityFields} from '../entry/entry.ts'
import {showMatterReceipt} from '../entry/receipt.page.ts'
import {requireMatter} from '../matter/load.ts'
import {loadPetitioner, matters} from '../matter/matter.store.ts'
import {matterCrumbs, matterPath} from '../matter/matter.ts'
import {
  decryptPetitionerIdentity,
  getIdentityAccessWindowStart,
  identityAccessMinutes,
  petitionerSubject,
} from '../matter/petitioner.ts'
import type {MatterTable} from '../matter/tables.ts'
import {hasRevealedPetitioner} from '../notification/notification.store.ts'
import {
  correctPetitioner,
  replaceMatterReceiptCode,
  revealPetitioner,
  validatePetitionerCorrection,
} from './petitioner.actions.ts'

export function petitionerRoutes(router: Routes, deps: Deps): void {
  const form = createMatterFormGroup(router, deps, 'matter')
  form('desk.reveal', {
    path: matterSubpath(':id', 'reveal'),
    fields: {reason: reasonField},
    page: (_, t) => buildTitleAndButtonLabels('desk.reveal.title', t),
    run: (tx, {id}, input) => revealPetitioner(tx, deps.keys, id, input),
    respond: (revealed, matter, ctx) => showIdentity(ctx, deps, matter, revealed),
  })
  router.get(matterSubpath(':id', 'reveal/files/:file'), (ctx) => sendSealedFile(ctx, deps))
  form('desk.code', {
    path: matterSubpath(':id', 'code'),
    fields: {reason: reasonField},
    page: (_, t) => buildTitleAndButtonLabels('desk.code.title', t),
    run: (tx, {id}, input) => replaceMatterReceiptCode(tx, deps.keys, id, input),
    respond: (code, matter, ctx) => showMatterReceipt(ctx, deps, matter, code),
  })
  form('desk.contact', {
    path: matterSubpath(':id', 'contact'),
    fields: petitionerContactFields,
    values: ({petitionerKind, replyWay, mayShare}) => ({petitionerKind, replyWay, mayShare}),
    version: ({version}) => version,
    page: (_, t) => buildTitleAndButtonLabels('desk.contact.title', t),
    check: async (input, matter, {state}) =>
      validatePetitionerCorrection(
        state.caller.ability,
        matter,
        decryptPetitionerIdentity(deps.keys, await loadPetitioner(deps.db, matter.id)),
        input,
      ),
    run: (tx, {id}, input, {version}) => correctPetitioner(tx, deps.keys, id, input, version),
    flash: 'desk.said.contact',
  })
}

async function sendSealedFile(ctx: Ctx, deps: Deps): Promise<void> {
  const matter = await requireMatter(ctx, deps, 'settle')
  const file = await fileById(deps.db, String(ctx.params.file))
  if (file?.subject !== petitionerSubject || file.subjectId !== matter.id) throw notFound()
  const {caller} = ctx.state
  if (
    !(await hasRevealedPetitioner(
      deps.db,
      matter.id,
      caller.actor.accountId,
      getIdentityAccessWindowStart(deps.clock.now()),
    ))
  )
    throw forbidden('desk.sealed.closed')
  await transact(deps, caller, async (tx) => matters.tell(tx, matter, 'sealed-file-read'))
  await sendFile(ctx, deps, file, true)
}

type RevealedPetitioner = Awaited<ReturnType<typeof revealPetitioner>>

async function showIdentity(
  ctx: Ctx,
  deps: Deps,
  matter: MatterTable,
  {identity, hasFiles}: RevealedPetitioner,
): Promise<void> {
  const t = translatorFor(ctx)
  const files = hasFiles ? await listFileViews(deps, petitionerSubject, matter.id, t) : []
  show(ctx, deps, 'damrongtham/desk/identity', {
    ...pageHead(t('matter.field.petitionerKind'), ...matterCrumbs(matter, t)),
    secret: matter.petitionerKind === 'secret',
    facts: identity && petitionerIdentityFields.map((part) => fact(t(`desk.field.${part}`), identity[part])),
    files: files.map((file) => ({...file, href: matterSubpath(matter.id, `reveal/files/${file.id}`)})),
    minutes: identityAccessMinutes,
    back: matterPath(matter.id),
  })
}
