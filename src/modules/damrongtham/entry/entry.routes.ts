import {z} from 'zod'
import {can, type Deps, transact} from '#core'
import {idPattern, notFound} from '#lib'
import {provinceUnit} from '#modules/compliance'
import {receiptHash} from '#services/portal'
import {type Ctx, callerOf, field, formGroup, queryOf, type Routes} from '#web'
import {concernChoices} from '../concern/concern.form.ts'
import {below, hasWrongField, matterForms, titled} from '../desk/matter-form.ts'
import {foundByPerson, similarTo} from '../list/alike.ts'
import {briefly} from '../list/list.page.ts'
import {listsOn} from '../lists.ts'
import {matterConsequences} from '../matter/consequences.ts'
import {matters} from '../matter/matter.store.ts'
import {deskPath, matterSubject} from '../matter/matter.ts'
import type {MatterTable} from '../matter/tables.ts'
import {correctMatter, enterMatter, readCorrection, readEntry} from './entry.actions.ts'
import {correctionFields, entryFields, listedFields, usualFields} from './entry.fields.ts'
import {enteredWith, openedBy} from './entry.store.ts'
import {alikePath, type Choices, choicesOf, entryPath, placeIn, placeKey} from './entry.ts'
import {followAt, showReceipt} from './receipt.page.ts'

export function entryRoutes(router: Routes, deps: Deps): void {
  const {db, clock} = deps
  const choices = async (matter?: MatterTable) => choicesOf(await listsOn(db, clock.today()), matter)
  const reading = ({state}: Ctx) => ({db, ability: state.caller.ability, today: clock.today()})
  const mobileChannelIn = ({channel}: Choices) => channel.find((name) => name.includes('เคลื่อนที่')) ?? channel[0]
  const deskForm = formGroup(router, deps, {
    messages: 'matter',
    keyOf: (name) => `desk.${name}`,
    load: (ctx) => ownProvince(ctx, deps),
    above: (_, t) => [{label: t('desk.title'), href: deskPath}],
  })
  deskForm('entry', {
    path: entryPath,
    fields: entryFields,
    async adapt(unitId, ctx) {
      const listed = {...listedFields(await choices()), ...(await concernChoices(deps, unitId))}
      const {submission} = callerOf(ctx)
      if (!submission || !(await enteredWith(db, submission))) return listed
      // This submission is already registered, so accept its values even if they have since been removed from the
      // office's lists.
      return Object.fromEntries(
        Object.entries(listed).map(([name, {widget}]) => [name, field.custom(widget, z.string().catch(''))]),
      )
    },
    widgets: () => ({named: {optional: true}}),
    async values(_, ctx) {
      const lists = await choices()
      const channel = outingOf(ctx) ? mobileChannelIn(lists) : lists.channel[0]
      return {petitionerKind: 'person', nature: 'complaint', channel, about: queryOf(ctx).about}
    },
    view: 'damrongtham/entry/form',
    async model(_, shown, ctx) {
      const page = await shown.page()
      return {
        ...page,
        hidden: [{name: 'mobile', value: outingOf(ctx)}],
        usual: page.form.list.filter(({name}) => name in usualFields),
        seldom: page.form.list.filter(({name}) => !(name in usualFields)),
        unfolded: shown.state.values !== null || Boolean(queryOf(ctx).about),
        alikeAddress: alikePath,
        mobileChannel: mobileChannelIn(await choices()) ?? '',
        outbox: {entry: entryPath, follow: await followAt(ctx, deps)},
      }
    },
    check: async (input, unitId, ctx) =>
      hasWrongField(input) ? (await readEntry(reading(ctx), deps, unitId, input)).problems : [],
    // Uses `handle` instead of `run`, so that a phone that resubmits a matter gets the receipt instead of a redirect.
    handle: (unitId, input, {ctx}) =>
      transact(deps, ctx.state.caller, (tx) =>
        enterMatter(tx, deps, unitId, input, callerOf(ctx).submission ?? undefined),
      ),
    respond: ({matter, code}, _, ctx) => showReceipt(ctx, deps, matter, code),
  })
  const begun = field.hidden(z.unknown().transform((typed) => (typeof typed === 'string' ? typed.slice(0, 500) : '')))
  // While the form is being filled in, suggests earlier matters from the same person or with similar text.
  deskForm('alike', {
    postTo: alikePath,
    fields: {name: begun, phone: begun, title: begun, what: begun, topic: begun, place: begun},
    async handle(_, {name, phone, place, ...text}, {ctx: {state}}) {
      const same = await foundByPerson(deps, state.caller, {name, phone}, 10)
      const similar = await similarTo(db, state.caller.ability, {...text, ...placeIn(place)}, 5)
      return {same: same.map(briefly(state.lang)), similar: similar.map(briefly(state.lang))}
    },
    respond(found, _, ctx) {
      ctx.body = found
    },
  })

  const form = matterForms(router, deps, 'matter')
  // Reprints the receipt for a user who supplies the matter's receipt code.
  form('desk.receipt', {
    postTo: below(':id', 'receipt'),
    fields: {code: field.hidden(z.unknown().transform(String))},
    async handle({id}, {code}) {
      if ((await openedBy(db, receiptHash(deps.keys, code))) !== id) throw notFound()
      return code
    },
    respond: (code, matter, ctx) => showReceipt(ctx, deps, matter, code),
  })
  form('desk.correction', {
    path: below(':id', 'correction'),
    fields: correctionFields,
    adapt: async (matter) => listedFields(await choices(matter)),
    widgets: () => ({receivedOn: {optional: false, help: 'form.dateHelp'}}),
    values: async ({aboutId, ...matter}) => ({
      ...matter,
      place: placeKey(matter),
      about: aboutId && (await matters.names(db, [aboutId], 'th')).get(aboutId),
    }),
    version: ({version}) => version,
    page: (_, t) => titled('desk.correction.title', t),
    check: async (input, matter, ctx) =>
      hasWrongField(input) ? (await readCorrection(reading(ctx), matter, input)).problems : [],
    follows: (reader, {id}, t) => matterConsequences(deps, reader, id, t),
    run: (tx, matter, input, {version}) => correctMatter(tx, deps, matter, input, version),
    flash: 'desk.said.corrected',
  })
}

function outingOf(ctx: Ctx): string {
  const {mobile} = ctx.method === 'POST' ? ctx.state.body : queryOf(ctx)
  return typeof mobile === 'string' && idPattern.test(mobile) ? mobile : ''
}

/**
 * Returns the province's ID if the user may register matters there.
 * @throws Refusal not-found
 */
async function ownProvince(ctx: Ctx, {db}: Deps): Promise<string> {
  const unitId = await provinceUnit(db)
  if (unitId === null || !can(ctx.state.caller.ability, 'edit', matterSubject, {unitId, state: 'new'})) throw notFound()
  return unitId
}
