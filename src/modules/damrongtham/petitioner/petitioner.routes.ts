import {type Deps, transact} from '#core'
import {forbidden, notFound} from '#lib'
import {fileById, filesFor, sendFile} from '#services/files'
import {type Ctx, callerOf, type FormState, formRoute, type Routes, show, translatorFor} from '#web'
import {below, reasonField, showMatterForm} from '../desk/matter-form.ts'
import {petitionerFields} from '../entry/entry.ts'
import {showReceipt} from '../entry/receipt.page.ts'
import {matters} from '../matter/matter.store.ts'
import {matterCrumbs, matterPath} from '../matter/matter.ts'
import {changeMatter, openMatter} from '../matter/opened.ts'
import {petitionerSubject} from '../matter/petitioner.ts'
import type {MatterTable} from '../matter/tables.ts'
import {hasRevealed} from '../telling/telling.store.ts'
import {
  correctPetitioner,
  identityParts,
  replaceCode,
  revealedSince,
  revealMinutes,
  revealPetitioner,
} from './petitioner.actions.ts'

export function petitionerRoutes(router: Routes, deps: Deps): void {
  /** A form with a reason, whose answer is shown once: sent again, it leads to the matter. */
  function shownOnce<T>(
    name: string,
    act: (...args: Parameters<typeof replaceCode>) => Promise<T>,
    answer: (ctx: Ctx, deps: Deps, matter: MatterTable, result: T) => unknown,
  ) {
    formRoute(router, {
      path: below(':id', name),
      show: async (ctx, formState) =>
        showMatterForm(ctx, deps, await openMatter(ctx, deps, 'edit'), formState, {name, fields: [reasonField]}),
      async submit(ctx) {
        const matter = await openMatter(ctx, deps, 'edit')
        let result!: T
        await transact(deps, callerOf(ctx), async (tx) => {
          result = await act(tx, deps.keys, matter.id, ctx.state.body)
          return matterPath(matter.id)
        })
        await answer(ctx, deps, matter, result)
        return null
      },
    })
  }
  shownOnce('reveal', revealPetitioner, showIdentity)
  router.get(below(':id', 'reveal/files/:file'), (ctx) => sendSealed(ctx, deps))
  shownOnce('code', replaceCode, showReceipt)
  formRoute(router, {
    path: below(':id', 'contact'),
    show: (ctx, formState) => showContact(ctx, deps, formState),
    submit: (ctx) =>
      changeMatter(ctx, deps, 'desk.said.contact', (tx, id) => correctPetitioner(tx, deps.keys, id, ctx.state.body)),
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
  const title = t('matter.field.petitionerKind')
  show(ctx, deps, 'damrongtham/desk/identity', {
    title,
    crumbs: [...matterCrumbs(matter, t), {label: title, href: null}],
    secret: matter.petitionerKind === 'secret',
    facts:
      identity &&
      identityParts.map((part) => ({
        label: t(`desk.field.${part}`),
        value: identity[part],
        href: null,
        note: null,
      })),
    files: files.map((file) => ({...file, href: below(matter.id, `reveal/files/${file.id}`)})),
    minutes: revealMinutes,
    back: matterPath(matter.id),
  })
}

async function showContact(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const matter = await openMatter(ctx, deps, 'edit')
  const t = translatorFor(ctx)
  const {name, phone, address, email, ...rest} = petitionerFields(t)
  const options = identityParts.map((value) => ({value, label: t(`desk.field.${value}`)}))
  const erase = {name: 'erase', kind: 'checkboxes', label: 'desk.field.erase', optional: true, options} as const
  const {petitionerKind, replyWay, mayShare, version} = matter
  showMatterForm(ctx, deps, matter, formState, {
    name: 'contact',
    fields: [name, phone, address, email, erase, ...Object.values(rest), reasonField],
    values: {petitionerKind, replyWay, mayShare: mayShare ? 'yes' : ''},
    version,
  })
}
