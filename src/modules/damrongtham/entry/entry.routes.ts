import {z} from 'zod'
import {can, type Deps, transact} from '#core'
import {idPattern, notFound} from '#lib'
import {findRootUnitId} from '#modules/compliance'
import {hashReceiptCode} from '#services/portal'
import {type Ctx, field, formGroup, getCallerWithSubmissionId, parseQueryParams, type Routes} from '#web'
import {loadAgencyHeadField} from '../concern/concern.form.ts'
import {
  buildTitleAndButtonLabels,
  createMatterFormGroup,
  hasFormFieldParseFailure,
  matterSubpath,
} from '../desk/matter-form.ts'
import {createMatterSummariser} from '../list/list.page.ts'
import {findSimilarMatters, searchMattersByPetitioner} from '../list/similar.ts'
import {describeMatterCorrectionEffects} from '../matter/consequences.ts'
import {matters} from '../matter/matter.store.ts'
import {centreHomePath, matterSubject} from '../matter/matter.ts'
import type {MatterTable} from '../matter/tables.ts'
import {loadCentreOptionLists} from '../option-lists.ts'
import {correctMatter, registerNewMatter, validateMatterCorrection, validateNewMatter} from './entry.actions.ts'
import {
  alwaysVisibleMatterFields,
  buildMatterClassificationSelects,
  matterCorrectionFields,
  newMatterFields,
} from './entry.fields.ts'
import {findMatterByIdempotencyKey, findMatterIdByReceiptHash} from './entry.store.ts'
import {
  buildMatterChoices,
  formatDistrictSubdistrictKey,
  type MatterChoices,
  newMatterPath,
  outboxKeyPath,
  parseDistrictSubdistrictKey,
  similarMattersPath,
} from './entry.ts'
import {buildOutboxViewModel, deriveOutboxEntryKey} from './outbox.ts'
import {findMatterTrackingUrl, showMatterReceipt} from './receipt.page.ts'

export function matterEntryRoutes(router: Routes, deps: Deps): void {
  const {db, clock} = deps
  const choices = async (matter?: MatterTable) =>
    buildMatterChoices(await loadCentreOptionLists(db, clock.today()), matter)
  const reading = ({state}: Ctx) => ({db, ability: state.caller.ability, today: clock.today()})
  const mobileChannelIn = ({channel}: MatterChoices) => channel.find((name) => name.includes('เคลื่อนที่')) ?? channel[0]
  const deskForm = formGroup(router, deps, {
    messages: 'matter',
    keyOf: (name) => `desk.${name}`,
    load: (ctx) => requireEntryProvince(ctx, deps),
    above: (_, t) => [{label: t('desk.title'), href: centreHomePath}],
  })
  deskForm('entry', {
    path: newMatterPath,
    fields: newMatterFields,
    async adapt(unitId, ctx) {
      const listed = {
        ...buildMatterClassificationSelects(await choices()),
        ...(await loadAgencyHeadField(deps, unitId)),
      }
      const {submission} = getCallerWithSubmissionId(ctx)
      if (!submission || !(await findMatterByIdempotencyKey(db, submission))) return listed
      // This is a repeated submission of a petition that is already saved. Skip validating the selected options,
      // because the office may have removed some of them since.
      return Object.fromEntries(
        Object.entries(listed).map(([name, {widget}]) => [name, field.custom(widget, z.string().catch(''))]),
      )
    },
    widgets: () => ({named: {optional: true}}),
    async values(_, ctx) {
      const lists = await choices()
      const channel = readOutingId(ctx) ? mobileChannelIn(lists) : lists.channel[0]
      return {petitionerKind: 'person', nature: 'complaint', channel, about: parseQueryParams(ctx).about}
    },
    view: 'damrongtham/entry/form',
    async model(_, shown, ctx) {
      const page = await shown.page()
      return {
        ...page,
        hidden: [{name: 'mobile', value: readOutingId(ctx)}],
        usual: page.form.list.filter(({name}) => name in alwaysVisibleMatterFields),
        seldom: page.form.list.filter(({name}) => !(name in alwaysVisibleMatterFields)),
        unfolded: shown.state.values !== null || Boolean(parseQueryParams(ctx).about),
        alikeAddress: similarMattersPath,
        mobileChannel: mobileChannelIn(await choices()) ?? '',
        outbox: buildOutboxViewModel(deps.keys, ctx.state.caller.actor, await findMatterTrackingUrl(ctx, deps)),
      }
    },
    check: async (input, unitId, ctx) =>
      hasFormFieldParseFailure(input) ? (await validateNewMatter(reading(ctx), deps, unitId, input)).problems : [],
    // A mobile device may submit the same petition twice, and must get the receipt both times. This uses `handle`
    // because `run` would answer the repeated submission with a redirect.
    handle: (unitId, input, {ctx}) =>
      transact(deps, ctx.state.caller, (tx) =>
        registerNewMatter(tx, deps, unitId, input, getCallerWithSubmissionId(ctx).submission ?? undefined),
      ),
    respond: ({matter, code}, _, ctx) => showMatterReceipt(ctx, deps, matter, code),
  })
  const partialTextField = field.hidden(
    z.unknown().transform((typed) => (typeof typed === 'string' ? typed.slice(0, 500) : '')),
  )
  // While the form is being filled in, suggests earlier matters from the same person or with similar text.
  deskForm('alike', {
    postTo: similarMattersPath,
    fields: {
      name: partialTextField,
      phone: partialTextField,
      title: partialTextField,
      what: partialTextField,
      topic: partialTextField,
      place: partialTextField,
    },
    async handle(_, {name, phone, place, ...text}, {ctx: {state}}) {
      const same = await searchMattersByPetitioner(deps, state.caller, {name, phone}, 10)
      const similar = await findSimilarMatters(
        db,
        state.caller.ability,
        {...text, ...parseDistrictSubdistrictKey(place)},
        5,
      )
      return {
        same: same.map(createMatterSummariser(state.lang)),
        similar: similar.map(createMatterSummariser(state.lang)),
      }
    },
    respond(found, _, ctx) {
      ctx.body = found
    },
  })
  deskForm('outboxKey', {
    postTo: outboxKeyPath,
    fields: {publicKey: partialTextField},
    handle: async (_, {publicKey}) => deriveOutboxEntryKey(deps.keys, publicKey),
    respond(key, _, ctx) {
      ctx.body = {key}
    },
  })

  const form = createMatterFormGroup(router, deps, 'matter')
  // Reprints the receipt for a user who supplies the matter's receipt code.
  form('desk.receipt', {
    postTo: matterSubpath(':id', 'receipt'),
    fields: {code: field.hidden(z.unknown().transform(String))},
    async handle({id}, {code}) {
      if ((await findMatterIdByReceiptHash(db, hashReceiptCode(deps.keys, code))) !== id) throw notFound()
      return code
    },
    respond: (code, matter, ctx) => showMatterReceipt(ctx, deps, matter, code),
  })
  form('desk.correction', {
    path: matterSubpath(':id', 'correction'),
    fields: matterCorrectionFields,
    adapt: async (matter) => buildMatterClassificationSelects(await choices(matter)),
    widgets: () => ({receivedOn: {optional: false, help: 'form.dateHelp'}}),
    values: async ({aboutId, ...matter}) => ({
      ...matter,
      place: formatDistrictSubdistrictKey(matter),
      about: aboutId && (await matters.names(db, [aboutId], 'th')).get(aboutId),
    }),
    version: ({version}) => version,
    page: (_, t) => buildTitleAndButtonLabels('desk.correction.title', t),
    check: async (input, matter, ctx) =>
      hasFormFieldParseFailure(input) ? (await validateMatterCorrection(reading(ctx), matter, input)).problems : [],
    follows: (reader, {id}, t) => describeMatterCorrectionEffects(deps, reader, id, t),
    run: (tx, matter, input, {version}) => correctMatter(tx, deps, matter, input, version),
    flash: 'desk.said.corrected',
  })
}

function readOutingId(ctx: Ctx): string {
  const {mobile} = ctx.method === 'POST' ? ctx.state.body : parseQueryParams(ctx)
  return typeof mobile === 'string' && idPattern.test(mobile) ? mobile : ''
}

/**
 * Returns the province's ID if the user may register matters there.
 * @throws Refusal not-found
 */
async function requireEntryProvince(ctx: Ctx, {db}: Deps): Promise<string> {
  const unitId = await findRootUnitId(db)
  if (unitId === null || !can(ctx.state.caller.ability, 'edit', matterSubject, {unitId, state: 'new'})) throw notFound()
  return unitId
}
