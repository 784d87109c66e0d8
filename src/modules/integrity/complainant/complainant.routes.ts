import {z} from 'zod'
import {type Deps, transact} from '#core'
import {notFound} from '#lib'
import {showDocument} from '#services/documents'
import {fileById, sendFile} from '#services/files'
import {maxRedactionPhrasesLength, splitNonEmptyLines, validateRedactionPhrases} from '#thai'
import {type Ctx, correctionReason, field, type Routes, show, translatorFor} from '#web'
import {buildComplainantFields} from '../complaint/letter.ts'
import {dockets} from '../docket/docket.store.ts'
import {createDocketFormGroup} from '../docket/docket-form.ts'
import {type AuthorisedDossier, requireDocket} from '../docket/lock.ts'
import * as act from './complainant.actions.ts'
import {loadRedactableDocketTexts, redactDocket} from './complainant.actions.ts'
import {complainantIdentityPage, complaintReceiptPage} from './complainant.page.ts'
import {findCustodian, listComplainants} from './complainant.store.ts'
import {complainantPath, complainantSubject, deriveComplainantEncryptionKeys} from './complainant.ts'

const complainantRoute = (below: string) => complainantPath(':id', below)

export function complainantRoutes(router: Routes, deps: Deps): void {
  const form = createDocketFormGroup(router, deps, 'complainant')
  const guardians = (opened: AuthorisedDossier, {state}: Ctx) =>
    act.listIdentityCustodianCandidates(opened, state.caller.actor.accountId).map(([value, label]) => ({value, label}))
  const asSent = z.unknown().transform((sent) => String(sent ?? ''))
  form('custodian', {
    path: complainantRoute('custodian'),
    load: (ctx) => requireDocket(ctx, deps, 'assign'),
    fields: {accountId: field.custom({kind: 'radios', label: 'complainant.custodian.who'}, asSent)},
    widgets: (opened, _, ctx) => ({accountId: {options: guardians(opened, ctx)}}),
    values: ({docket}) => findCustodian(deps.db, docket.id),
    page: (opened, t, ctx) => ({
      lead: t(`complainant.custodian.${guardians(opened, ctx).length === 0 ? 'nobody' : 'lead'}`),
      verb: t('complainant.custodian.title'),
    }),
    run: (tx, {docket}, {accountId}) => act.appointIdentityCustodian(tx, docket.id, accountId),
    flash: 'complainant.said.named',
  })
  form('opening', {
    path: complainantRoute('opening'),
    async load(ctx) {
      const opened = await requireDocket(ctx, deps)
      await act.requireComplainantRevealPermission({...ctx.state.caller, db: deps.db}, opened.docket.id)
      return opened
    },
    fields: {reason: field.textarea(1000, {label: 'docket.field.unsealedFor'})},
    page: (_, t) => ({verb: t('complainant.opening.title')}),
    run: (tx, {docket}, {reason}) => act.revealComplainantIdentity(tx, deps.keys, docket.id, reason),
    async respond(_, __, ctx) {
      const opened = await requireDocket(ctx, deps)
      const {isCustodian} = await act.requireComplainantRevealPermission(
        {...ctx.state.caller, db: deps.db},
        opened.docket.id,
      )
      const page = await complainantIdentityPage(deps, opened, isCustodian, translatorFor(ctx))
      show(ctx, deps, 'integrity/complainant/unsealed', page)
    },
  })
  const {signed: _signed, ...identityFields} = buildComplainantFields('intake')
  form('correction', {
    path: complainantRoute(':complainant/correction'),
    async load(ctx) {
      const opened = await requireDocket(ctx, deps)
      await act.assertComplainantRecentlyRevealed(
        {...ctx.state.caller, db: deps.db, now: deps.clock.now()},
        opened.docket.id,
      )
      return opened
    },
    fields: {
      ...identityFields,
      wantsSecrecy: field.checkbox({optional: true, label: 'intake.field.wantsSecrecy'}),
      reason: correctionReason,
    },
    page: (_, t) => ({verb: t('complainant.correction.title')}),
    run: (tx, {docket}, input, {param}) =>
      act.correctComplainantIdentity(tx, deps.keys, docket.id, param('complainant'), input),
    flash: 'dockets.correction.said',
  })
  form('masking', {
    path: complainantRoute('masking'),
    load: (ctx) => requireDocket(ctx, deps, 'edit'),
    messages: 'desk',
    fields: {
      phrases: field.textarea(maxRedactionPhrasesLength, {help: 'complainant.masking.help'}),
      reason: field.text(500, {help: true}),
    },
    page: (_, t) => ({verb: t('complainant.masking.title')}),
    check: async ({phrases}, {docket}) =>
      validateRedactionPhrases(splitNonEmptyLines(phrases), (await loadRedactableDocketTexts(deps.db, docket)).texts),
    run: (tx, {docket}, {phrases, reason}) => redactDocket(tx, deps.keys, docket.id, phrases, reason),
    flash: 'complainant.said.masked',
  })
  form('noted', {
    postTo: complainantRoute('noted'),
    fields: {latest: field.hidden(asSent)},
    run: (tx, {docket}, {latest}) => act.acknowledgeIdentityReveals(tx, docket.id, latest),
    flash: 'complainant.said.noted',
  })
  router.get(complainantRoute('files/:file'), (ctx) => sendSealedFile(ctx, deps))
  for (const [name, make] of [
    ['receipt', act.issueComplainantReceiptCode],
    ['code', act.replaceComplainantReceiptCode],
  ] as const)
    form(name, {
      postTo: complainantRoute(`:complainant/${name}`),
      run: (tx, {docket}, _, {param}) => make(tx, deps.keys, docket.id, param('complainant')),
      async respond(code, {docket}, ctx) {
        const page = await complaintReceiptPage(deps, docket, code, `${ctx.protocol}://${ctx.host}`)
        await showDocument(ctx, deps, 'integrity/complainant/receipt', page, [
          {text: translatorFor(ctx)('complainant.receipt.once'), href: null},
        ])
      },
    })
}

async function sendSealedFile(ctx: Ctx, deps: Deps): Promise<void> {
  const {docket} = await requireDocket(ctx, deps)
  const file = await fileById(deps.db, String(ctx.params.file))
  const rows = await listComplainants(deps.db, docket.id)
  if (file?.subject !== complainantSubject || !rows.some(({id}) => id === file.subjectId)) throw notFound()
  await transact(deps, ctx.state.caller, async (tx) => {
    await act.assertComplainantRecentlyRevealed(tx, docket.id, {forFiles: true})
    dockets.tell(tx, docket, 'sealed-file-read', {after: {fileId: file.id}})
  })
  await sendFile(ctx, {...deps, keys: deriveComplainantEncryptionKeys(deps.keys)}, file, true)
}
