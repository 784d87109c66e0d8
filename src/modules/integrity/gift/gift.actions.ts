import {z} from 'zod'
import {type Deps, hasRole, type Tx} from '#core'
import {conflict, notFound, type Problem} from '#lib'
import {provinceUnit} from '#modules/compliance'
import {postsHeldOn, provinceOfUnit} from '#modules/personnel'
import {officeNames, postOf} from '#services/approvals'
import {attachAll, uploadsOf} from '#services/files'
import {isCalled} from '#thai'
import {fieldsIn, optionsOf} from '#web'
import {choice, optionalText, problemAt, readForm, requiredText, thaiDate, withCrossChecks} from '#web/fields'
import {dayProblems, type RecordForm, type RecordForms, type Sent, versionSent} from '../record-form.ts'
import {gifts} from './gift.store.ts'
import {giftName, giftPath, giftSubject, giftsPath, outcomes} from './gift.ts'
import {type GiftLaw, giftLaw} from './law.ts'
import {filesField, readReport} from './report.ts'
import type {GiftOutcome, GiftTable} from './tables.ts'

const attach = (tx: Tx, {id, unitId}: Pick<GiftTable, 'id' | 'unitId'>, {uploads}: Sent) =>
  attachAll(tx, uploadsOf(uploads), {subject: giftSubject, subjectId: id, unitId})

/** @returns its id. @throws Refusal forbidden, invalid */
export async function reportGift(tx: Tx, deps: Deps, sent: Sent): Promise<string> {
  const {db, actor, today} = tx
  const accountId = actor.accountId ?? ''
  const {officialId} = actor
  tx.require('report', giftSubject, {accountId, officialId})
  const input = await readReport(db, sent.body, today)
  const [held] = await postsHeldOn(db, officialId ? [officialId] : [], today)
  const unitId = held ? await provinceOfUnit(db, held.agencyId) : await provinceUnit(db)
  if (!unitId) throw notFound()
  const ofGovernor = hasRole(actor, 'governor')
  const reporter = {
    reporter: held?.name ?? actor.name,
    post: ofGovernor ? postOf('governor', await officeNames(deps, db, unitId)) : (held?.post ?? null),
    agency: held?.agency ?? null,
    ofGovernor: Number(ofGovernor),
  }
  const row = {unitId, accountId, officialId, ...reporter, ...input, reportedOn: today, state: 'reported'} as const
  const id = await gifts.add(tx, 'report', row, 'reported')
  await attach(tx, {id, unitId}, sent)
  return id
}

/** Until something was done on the strength of it. */
export const isChangeable = ({state, sentUpOn, outcome}: GiftTable): boolean =>
  state === 'reported' && sentUpOn === null && outcome === null

export async function correctGift(tx: Tx, id: string, sent: Sent): Promise<void> {
  const gift = await gifts.lockForUpdate(tx, id, 'report', versionSent(sent))
  if (!isChangeable(gift)) throw conflict('gift.problem.movedOn')
  await gifts.change(tx, gift, await readReport(tx.db, sent.body, gift.reportedOn))
  await attach(tx, gift, sent)
}

const mayBeKept = ({giverIs, amount, receivedOn}: GiftTable, law: GiftLaw): boolean =>
  giverIs === 'relative' || amount <= law('customaryBaht', receivedOn) * 100

/** What was given back or handed over already can only be approved of. */
export const rulingsOf = (gift: GiftTable, law: GiftLaw): GiftOutcome[] =>
  gift.outcome ? [gift.outcome] : outcomes.filter((each) => each !== 'kept' || mayBeKept(gift, law))

/** What was ordered back and cannot be returned goes to the agency (GF-04); what was ordered to the agency goes nowhere else. */
const settlementsOf = ({ruling}: GiftTable): GiftOutcome[] =>
  ruling === 'handed-over' ? [ruling] : ['returned', 'handed-over']

const ruled = {ruling: choice(outcomes), rulingWords: optionalText(2000)}

function rulingProblems(gift: GiftTable, law: GiftLaw, ruling?: GiftOutcome): Problem[] {
  if (!ruling || rulingsOf(gift, law).includes(ruling)) return []
  const key = gift.outcome ? 'gift.problem.settled' : 'gift.problem.notCustomary'
  return [problemAt('ruling', key, {baht: law('customaryBaht', gift.receivedOn)})]
}

type Ruling = Pick<GiftTable, 'ruling' | 'rulingWords' | 'decidedOn' | 'decidedByName'>

function rule(tx: Tx, gift: GiftTable, ruling: Ruling, verb: string): Promise<void> {
  const kept = ruling.ruling === 'kept' && ({outcome: 'kept', settledOn: ruling.decidedOn} as const)
  return gifts.change(tx, gift, {...ruling, ...kept, state: kept || gift.outcome ? 'closed' : 'decided'}, verb)
}

const field = fieldsIn('gift')

const rulingFields: RecordForm<GiftTable, 'Gift'>['fields'] = async (gift, t, deps) => {
  const law = await giftLaw(deps, deps.db)
  const why = gift.outcome ? 'gift.problem.settled' : mayBeKept(gift, law) ? null : 'gift.problem.notCustomary'
  return [
    field('ruling', 'radios', {
      options: optionsOf(rulingsOf(gift, law), 'gift.ruling', t),
      ...(why && {help: why, values: {baht: law('customaryBaht', gift.receivedOn)}}),
    }),
    field('rulingWords', 'textarea', {optional: true, max: 2000}),
  ]
}

const awaitsSending = ({state, ofGovernor, sentUpOn}: GiftTable) =>
  state === 'reported' && ofGovernor === 1 && !sentUpOn

const forms = {
  decision: {
    action: 'decide',
    isOpen: ({state}) => state === 'reported',
    fields: rulingFields,
    async act(tx, gift, {body}, deps) {
      const law = await giftLaw(deps, tx.db)
      const input = readForm(
        withCrossChecks(z.object(ruled), ({ruling}) => rulingProblems(gift, law, ruling)),
        body,
      )
      await rule(tx, gift, {...input, decidedOn: tx.today, decidedByName: tx.actor.name}, 'decided')
    },
  },
  sending: {
    action: 'record',
    isOpen: awaitsSending,
    today: 'sentUpOn',
    fields: (_, t) => [
      field('sentUpTo', 'text', {max: 240, suggestions: [t('gift.aboveGovernor')]}),
      field('sentUpLetter', 'text', {max: 120}),
      field('sentUpOn', 'date'),
      filesField,
    ],
    async act(tx, gift, sent) {
      const fields = z.object({sentUpTo: requiredText(240), sentUpLetter: requiredText(120), sentUpOn: thaiDate()})
      const schema = withCrossChecks(fields, ({sentUpOn}) =>
        dayProblems('sentUpOn', sentUpOn, tx.today, gift.reportedOn),
      )
      await gifts.change(tx, gift, readForm(schema, sent.body), 'sent-up')
      await attach(tx, gift, sent)
    },
  },
  'paper-decision': {
    action: 'record',
    isOpen: (gift) => gift.state === 'reported' && !awaitsSending(gift),
    fields: async (...args) => [
      ...(await rulingFields(...args)),
      field('decidedByName', 'text', {max: 240}),
      field('decidedOn', 'date'),
      filesField,
    ],
    async act(tx, gift, sent, deps) {
      const law = await giftLaw(deps, tx.db)
      const fields = z.object({...ruled, decidedByName: requiredText(240), decidedOn: thaiDate()})
      const isHe = (name: string) => isCalled(name, gift.reporter) || name === gift.reporter || name === gift.post
      const schema = withCrossChecks(fields, ({ruling, decidedByName, decidedOn}) => [
        ...rulingProblems(gift, law, ruling),
        ...(decidedByName && isHe(decidedByName) ? [problemAt('decidedByName', 'gift.problem.ownGift')] : []),
        ...dayProblems('decidedOn', decidedOn, tx.today, gift.sentUpOn ?? gift.reportedOn),
      ])
      await rule(tx, gift, readForm(schema, sent.body), 'decided-on-paper')
      await attach(tx, gift, sent)
    },
  },
  settlement: {
    action: 'settle',
    isOpen: ({state, outcome}) => state !== 'withdrawn' && outcome === null,
    today: 'settledOn',
    fields: (gift, t) => [
      field('outcome', 'radios', {
        options: optionsOf(settlementsOf(gift), 'gift.outcome', t),
        ...(gift.ruling && {help: `gift.ordered.${gift.ruling}`}),
      }),
      field('settledOn', 'date'),
      field('settledWords', 'textarea', {
        optional: gift.ruling !== 'handed-over',
        max: 2000,
        help: 'gift.help.settledWords',
      }),
      filesField,
    ],
    async act(tx, gift, sent) {
      const fields = z.object({
        outcome: choice(['returned', 'handed-over']),
        settledOn: thaiDate(),
        settledWords: optionalText(2000),
      })
      const schema = withCrossChecks(fields, ({outcome, settledOn, settledWords: settledText}) => [
        ...(outcome && !settlementsOf(gift).includes(outcome)
          ? [problemAt('outcome', 'gift.ordered.handed-over')]
          : []),
        ...dayProblems('settledOn', settledOn, tx.today, gift.receivedOn),
        ...(outcome === 'handed-over' && settledText === null
          ? [problemAt('settledWords', 'gift.help.settledWords')]
          : []),
      ])
      const state = gift.state === 'decided' ? 'closed' : gift.state
      await gifts.change(tx, gift, {...readForm(schema, sent.body), state}, 'settled')
      await attach(tx, gift, sent)
    },
  },
  withdrawal: {
    action: 'report',
    isOpen: isChangeable,
    fields: () => [field('reason', 'textarea', {max: 1000})],
    act: (tx, gift, {body}) =>
      gifts.change(tx, gift, {state: 'withdrawn'}, 'withdrawn', readForm(z.object({reason: requiredText(1000)}), body)),
  },
} satisfies Record<string, RecordForm<GiftTable, 'Gift'>>

export const giftForms: RecordForms<GiftTable, 'Gift'> = {
  subject: giftSubject,
  words: 'gift',
  rows: gifts,
  address: giftPath,
  above: (gift, t) => [
    {label: t('gift.many'), href: giftsPath},
    {label: giftName(gift), href: giftPath(gift.id)},
  ],
  about: ({reporter, giver, amount, items}, t) => t('gift.about', {reporter, giver, amount, what: giftName({items})}),
  forms,
}
