import {z} from 'zod'
import {type Deps, transact} from '#core'
import {notFound} from '#lib'
import {showDocument} from '#services/documents'
import {fileById, sendFile} from '#services/files'
import {longestPhrases} from '#thai'
import {
  actionRoute,
  type Ctx,
  callerOf,
  changing,
  type FieldDefinition,
  type FormState,
  formPage,
  formRoute,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {readForm, requiredText} from '#web/fields'
import {docketCrumbs} from '../docket/docket.page.ts'
import {dockets} from '../docket/docket.store.ts'
import {docketPath} from '../docket/docket.ts'
import {type Opened, openDocket} from '../docket/lock.ts'
import * as act from './complainant.actions.ts'
import {receiptPage, unsealedPage} from './complainant.page.ts'
import {complainantsOf, custodianOf} from './complainant.store.ts'
import {complainantKeys, complainantSubject, sealedPath} from './complainant.ts'
import {maskInDocket} from './masking.actions.ts'

const change = changing(async (ctx, deps) => (await openDocket(ctx, deps)).docket, docketPath, 'complainant.said.')
const at = (below: string) => sealedPath(':id', below)
const reasonInput = z.object({reason: requiredText(1000)})
const maskingFields: FieldDefinition[] = [
  {
    name: 'phrases',
    kind: 'textarea',
    label: 'desk.field.phrases',
    help: 'complainant.masking.help',
    max: longestPhrases,
  },
  {name: 'reason', kind: 'text', label: 'desk.field.reason', help: 'desk.help.reason', max: 500},
]

export function complainantRoutes(router: Routes, deps: Deps): void {
  formRoute(router, {
    path: at('custodian'),
    show: (ctx, formState) => showNaming(ctx, deps, formState),
    submit: (ctx) =>
      change(ctx, deps, 'named', (tx, id) => act.nameCustodian(tx, id, String(ctx.state.body.accountId))),
  })
  formRoute(router, {
    path: at('opening'),
    async show(ctx, formState) {
      const opened = await openDocket(ctx, deps)
      await act.assertCustodian({db: deps.db, actor: ctx.state.caller.actor}, opened.docket.id)
      const reason = {name: 'reason', kind: 'textarea', label: 'docket.field.unsealedFor', max: 1000} as const
      showForm(ctx, deps, opened, 'opening', [reason], formState)
    },
    async submit(ctx) {
      await change(ctx, deps, '', (tx, id) =>
        act.unsealComplainant(tx, id, readForm(reasonInput, ctx.state.body).reason),
      )
      const page = await unsealedPage(deps, await openDocket(ctx, deps), translatorFor(ctx))
      show(ctx, deps, 'integrity/complainant/unsealed', page)
      return null
    },
  })
  formRoute(router, {
    path: at('masking'),
    show: async (ctx, formState) =>
      showForm(ctx, deps, await openDocket(ctx, deps, 'edit'), 'masking', maskingFields, formState),
    submit: (ctx) => change(ctx, deps, 'masked', (tx, id) => maskInDocket(tx, deps.keys, id, ctx.state.body)),
  })
  actionRoute(router, at('noted'), (ctx) =>
    change(ctx, deps, 'noted', (tx, id) => act.noteUnsealings(tx, id, String(ctx.state.body.latest ?? ''))),
  )
  router.get(at('files/:file'), (ctx) => sendSealed(ctx, deps))
  for (const [below, make] of [
    ['receipt', act.giveCode],
    ['code', act.replaceCode],
  ] as const)
    actionRoute(router, at(`:complainant/${below}`), async (ctx) => {
      const {docket} = await openDocket(ctx, deps)
      // not as a string: that would be kept as the address to which the form led
      const {code} = await transact(deps, callerOf(ctx), async (tx) => ({
        code: await make(tx, deps.keys, docket.id, String(ctx.params.complainant)),
      }))
      const page = await receiptPage(deps, docket, code, `${ctx.protocol}://${ctx.host}`)
      await showDocument(ctx, deps, 'integrity/complainant/receipt', page, [
        {text: translatorFor(ctx)('complainant.receipt.once'), href: null},
      ])
      return null
    })
}

function showForm(
  ctx: Ctx,
  deps: Deps,
  {docket}: Opened,
  name: string,
  fields: FieldDefinition[],
  formState: FormState,
  first = {},
) {
  const t = translatorFor(ctx)
  const place = {
    title: t(`complainant.${name}.title`),
    above: docketCrumbs(docket, t),
    lead: t(`complainant.${name}.${fields[0]?.options?.length === 0 ? 'nobody' : 'lead'}`),
    verb: t(`complainant.${name}.title`),
    action: sealedPath(docket.id, name),
    back: docketPath(docket.id),
  }
  show(ctx, deps, 'form', formPage(place, fields, formState, t, first), formState.status)
}

async function showNaming(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const opened = await openDocket(ctx, deps, 'assign')
  const options = act.mayGuard(opened, ctx.state.caller.actor.accountId).map(([value, label]) => ({value, label}))
  const field = {name: 'accountId', kind: 'radios', label: 'complainant.custodian.who', options} as const
  const accountId = (await custodianOf(deps.db, opened.docket.id))?.accountId ?? ''
  showForm(ctx, deps, opened, 'custodian', [field], formState, {accountId})
}

async function sendSealed(ctx: Ctx, deps: Deps): Promise<void> {
  const {docket} = await openDocket(ctx, deps)
  const file = await fileById(deps.db, String(ctx.params.file))
  const rows = await complainantsOf(deps.db, docket.id)
  if (file?.subject !== complainantSubject || !rows.some(({id}) => id === file.subjectId)) throw notFound()
  await transact(deps, ctx.state.caller, async (tx) => {
    await act.assertUnsealed(tx, docket.id)
    dockets.tell(tx, docket, 'sealed-file-read', {after: {fileId: file.id}})
  })
  await sendFile(ctx, {...deps, keys: complainantKeys(deps.keys)}, file, true)
}
