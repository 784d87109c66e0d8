import {z} from 'zod'
import {type Ability, can, type Reader, type Tx} from '#core'
import {notFound} from '#lib'
import {postsHeldOn, provinceOfUnit} from '#modules/personnel'
import {attachAll, uploadsOf} from '#services/files'
import type {Day} from '#thai'
import {fieldsIn} from '#web'
import {
  choice,
  flag,
  optionalChoice,
  optionalText,
  readForm,
  requiredText,
  thaiDate,
  withCrossChecks,
} from '#web/fields'
import {agencyOptions, filesField} from '../gift/report.ts'
import {dayProblems, type RecordForm, type RecordForms, type Sent} from '../record-form.ts'
import {interests, ownInterests, postChanges} from './interest.store.ts'
import {
  awaitsDeclaration,
  holders,
  interestPath,
  interestSubject,
  interestsOfPath,
  interestsPath,
  natures,
  postChangePath,
  postChangeSubject,
} from './interest.ts'
import type {InterestTable, PostChangeTable} from './tables.ts'

/** The official, for those who may read his interests. @throws Refusal not-found */
export async function holderOf(db: Reader, ability: Ability, officialId: string, today: Day) {
  const [held] = await postsHeldOn(db, [officialId], today)
  const holder = held && {officialId: held.officialId, name: held.name, unitId: await provinceOfUnit(db, held.agencyId)}
  if (!holder || !can(ability, 'read', interestSubject, holder)) throw notFound()
  return holder
}

export async function declareInterest(tx: Tx, of: string, body: Sent['body']): Promise<string> {
  const {officialId, unitId} = await holderOf(tx.db, tx.ability, of, tx.today)
  tx.require('declare', interestSubject, {officialId, unitId})
  const schema = z.object({
    nature: choice(natures),
    heldBy: choice(holders),
    party: requiredText(240),
    agencyId: optionalChoice((await agencyOptions(tx.db)).map(({value}) => value)),
    words: optionalText(1000),
  })
  return interests.add(tx, 'declare', {...readForm(schema, body), officialId, unitId, declaredOn: tx.today})
}

export const interestForms: RecordForms<InterestTable, 'Interest'> = {
  subject: interestSubject,
  words: 'interest',
  rows: interests,
  address: interestPath,
  above: ({officialId}, t) => [{label: t('interest.many'), href: interestsOfPath(officialId)}],
  about: ({party}) => party,
  forms: {
    end: {
      action: 'declare',
      isOpen: ({givenUpOn}) => givenUpOn === null,
      today: 'givenUpOn',
      fields: () => [
        fieldsIn('interest')('givenUpOn', 'date'),
        fieldsIn('interest')('reason', 'textarea', {max: 1000}),
      ],
      async act(tx, row, {body}) {
        const fields = z.object({givenUpOn: thaiDate(), reason: requiredText(1000)})
        const schema = withCrossChecks(fields, (input) => dayProblems('givenUpOn', input.givenUpOn, tx.today))
        const {givenUpOn, reason} = readForm(schema, body)
        await interests.change(tx, row, {givenUpOn}, 'given-up', {reason})
      },
    },
  },
}

const field = fieldsIn('postChange')

const attach = (tx: Tx, {id, unitId}: PostChangeTable, {uploads}: Sent) =>
  attachAll(tx, uploadsOf(uploads), {subject: postChangeSubject, subjectId: id, unitId})

const partiesHeld = async (db: Reader, {officialId}: PostChangeTable): Promise<string[]> =>
  (await ownInterests(db, [officialId])).filter(({givenUpOn}) => givenUpOn === null).map(({party}) => party)

/** HR finds that the post is not listed, or that it is after all. */
const restating = (
  from: PostChangeTable['state'],
  state: PostChangeTable['state'],
  verb: string,
): RecordForm<PostChangeTable, 'PostChange'> => ({
  action: 'waive',
  isOpen: (change) => change.state === from && change.naccToldOn === null,
  fields: () => [fieldsIn('gift')('reason', 'textarea', {max: 1000})],
  act: (tx, change, {body}) =>
    postChanges.change(tx, change, {state}, verb, readForm(z.object({reason: requiredText(1000)}), body)),
})

export const postChangeForms: RecordForms<PostChangeTable, 'PostChange'> = {
  subject: postChangeSubject,
  words: 'postChange',
  rows: postChanges,
  address: postChangePath,
  above: ({id, name}, t) => [
    {label: t('interest.many'), href: interestsPath},
    {label: name, href: postChangePath(id)},
  ],
  about: ({name, postTaken, postLeft}) => `${name} ${postTaken ?? postLeft}`,
  forms: {
    declaration: {
      action: 'declare',
      isOpen: awaitsDeclaration,
      async fields(change, _, {db}) {
        const parties = (await partiesHeld(db, change)).join(', ')
        return [
          {
            name: 'affirmed',
            kind: 'checkbox',
            label: `postChange.affirm.${parties ? 'these' : 'none'}`,
            values: {parties},
          },
          filesField,
        ]
      },
      async act(tx, change, sent) {
        readForm(z.object({affirmed: flag().refine(Boolean, 'postChange.affirm.needed')}), sent.body)
        const after = {parties: await partiesHeld(tx.db, change)}
        await postChanges.change(tx, change, {declaredOn: tx.today}, 'declared', {after})
        await attach(tx, change, sent)
      },
    },
    notice: {
      action: 'notify',
      isOpen: ({state, naccToldOn}) => state === 'standing' && naccToldOn === null,
      today: 'naccToldOn',
      fields: () => [field('naccLetter', 'text', {max: 120}), field('naccToldOn', 'date'), filesField],
      async act(tx, change, sent) {
        const fields = z.object({naccLetter: requiredText(120), naccToldOn: thaiDate()})
        const schema = withCrossChecks(fields, ({naccToldOn}) =>
          dayProblems('naccToldOn', naccToldOn, tx.today, change.orderedOn),
        )
        await postChanges.change(tx, change, readForm(schema, sent.body), 'notified')
        await attach(tx, change, sent)
      },
    },
    waiver: restating('standing', 'waived', 'waived'),
    revival: restating('waived', 'standing', 'revived'),
  },
}
