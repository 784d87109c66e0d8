import {can, type Deps, transact} from '#core'
import {idPattern, notFound} from '#lib'
import {acceptedFiles} from '#lib/file-kinds'
import {provinceUnit} from '#modules/compliance'
import {uploadsOf} from '#services/files'
import {receiptHash} from '#services/portal'
import {formatDay} from '#thai'
import {
  actionRoute,
  type Ctx,
  type FieldDefinition,
  type FormState,
  formPage,
  formRoute,
  queryOf,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {concernFields} from '../concern/concern.form.ts'
import {below, showMatterForm} from '../desk/matter-form.ts'
import {foundByPerson, similarTo} from '../list/alike.ts'
import {briefly} from '../list/list.page.ts'
import {listsOn} from '../lists.ts'
import {matters} from '../matter/matter.store.ts'
import {deskPath, matterSubject} from '../matter/matter.ts'
import {changeMatter, openMatter} from '../matter/opened.ts'
import {correctMatter, enterMatter} from './entry.actions.ts'
import {openedBy} from './entry.store.ts'
import {alikePath, choicesOf, entryPath, matterFields, petitionerFields, placeIn, placeKey} from './entry.ts'
import {followAt, showReceipt} from './receipt.page.ts'

export function entryRoutes(router: Routes, deps: Deps): void {
  formRoute(router, {
    path: entryPath,
    show: (ctx, formState) => showEntry(ctx, deps, formState),
    async submit(ctx) {
      const unitId = await ownProvince(ctx, deps)
      const {caller, body, uploads} = ctx.state
      const {matter, code} = await transact(deps, caller, (tx) =>
        enterMatter(tx, deps, unitId, body, uploadsOf(uploads)),
      )
      await showReceipt(ctx, deps, matter, code)
      return null
    },
  })
  router.post(alikePath, (ctx) => sendAlike(ctx, deps))
  // prints the slip for whoever has the code at hand
  actionRoute(router, below(':id', 'receipt'), async (ctx) => {
    const matter = await openMatter(ctx, deps, 'edit')
    const code = String(ctx.state.body.code)
    if ((await openedBy(deps.db, receiptHash(deps.keys, code))) !== matter.id) throw notFound()
    await showReceipt(ctx, deps, matter, code)
    return null
  })
  formRoute(router, {
    path: below(':id', 'correction'),
    show: (ctx, formState) => showCorrection(ctx, deps, formState),
    submit: (ctx) =>
      changeMatter(ctx, deps, 'desk.said.corrected', (tx, id) => correctMatter(tx, deps, id, ctx.state.body)),
  })
}

/** @throws Refusal not-found */
async function ownProvince(ctx: Ctx, {db}: Deps): Promise<string> {
  const unitId = await provinceUnit(db)
  if (unitId === null || !can(ctx.state.caller.ability, 'edit', matterSubject, {unitId, state: 'new'})) throw notFound()
  return unitId
}

const files: FieldDefinition = {
  name: 'files',
  kind: 'file',
  label: 'desk.field.files',
  optional: true,
  multiple: true,
  accept: acceptedFiles(),
}

async function showEntry(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const provinceId = await ownProvince(ctx, deps)
  const t = translatorFor(ctx)
  const choices = choicesOf(await listsOn(deps.db, deps.clock.today()))
  const params = formState.values ?? queryOf(ctx)
  const mobile = typeof params.mobile === 'string' && idPattern.test(params.mobile) ? params.mobile : ''
  const mobileChannel = choices.channel.find((name) => name.includes('เคลื่อนที่')) ?? choices.channel[0]
  const {name, phone, petitionerKind, mayShare, ...contact} = petitionerFields(t)
  const {what, place, topic, channel, urgent, ...rest} = matterFields(choices, t)
  const {named, ...concerned} = await concernFields({db: deps.db, provinceId, day: deps.clock.today()}, t)
  const usual = [name, phone, what, place, topic, petitionerKind, mayShare, channel, urgent, {...named, optional: true}]
  const seldom = [...Object.values(concerned), ...Object.values(contact), ...Object.values(rest), files]
  const at = {
    title: t('desk.entry.title'),
    above: [{label: t('desk.title'), href: deskPath}],
    lead: t('desk.entry.lead'),
    verb: t('desk.entry.submit'),
    action: entryPath,
    back: deskPath,
    hidden: [{name: 'mobile', value: mobile}],
  }
  const first = {
    petitionerKind: 'person',
    nature: 'complaint',
    channel: (mobile ? mobileChannel : choices.channel[0]) ?? '',
    about: String(params.about ?? ''),
  }
  const page = formPage(at, [...usual, ...seldom], formState, t, first)
  const model = {
    ...page,
    usual: page.form.list.slice(0, usual.length),
    seldom: page.form.list.slice(usual.length),
    unfolded: formState.values !== null || first.about !== '',
    alikeAddress: alikePath,
    mobileChannel: mobileChannel ?? '',
    outbox: {entry: entryPath, follow: await followAt(ctx, deps)},
  }
  show(ctx, deps, 'damrongtham/entry/form', model, formState.status)
}

/** Earlier matters of the person, or like the text, that is being typed. */
async function sendAlike(ctx: Ctx, deps: Deps): Promise<void> {
  await ownProvince(ctx, deps)
  const {caller, body, lang} = ctx.state
  const typed = (name: string) => (typeof body[name] === 'string' ? body[name].slice(0, 500) : '')
  const text = {title: typed('title'), what: typed('what'), topic: typed('topic'), ...placeIn(typed('place'))}
  const same = await foundByPerson(deps, caller, {name: typed('name'), phone: typed('phone')}, 10)
  const similar = await similarTo(deps.db, caller.ability, text, 5)
  const shown = briefly(lang)
  ctx.body = {same: same.map(shown), similar: similar.map(shown)}
}

async function showCorrection(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const matter = await openMatter(ctx, deps, 'edit')
  const t = translatorFor(ctx)
  const fields = matterFields(choicesOf(await listsOn(deps.db, deps.clock.today()), matter), t)
  const {version, what, title, spot, topic, channel, nature, importance, aboutId} = matter
  const values = {
    ...{what, title, channel, nature, spot: spot ?? '', topic: topic ?? '', importance: importance ?? ''},
    place: placeKey(matter),
    urgent: matter.urgent ? 'yes' : '',
    receivedOn: formatDay(matter.receivedOn, 'th', 'numeric'),
    about: aboutId ? ((await matters.names(deps.db, [aboutId], 'th')).get(aboutId) ?? '') : '',
  }
  const all = {...fields, receivedOn: {...fields.receivedOn, optional: false, help: 'form.dateHelp'}}
  showMatterForm(ctx, deps, matter, formState, {name: 'correction', fields: Object.values(all), values, version})
}
