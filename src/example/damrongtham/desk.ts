// Seeds front desk examples: three merged letters, a case that refers to an earlier case, and the redaction of a
// neighbour's data.

import {type Caller, type Deps, transact} from '#core'
import {registerNewMatter} from '#modules/damrongtham/entry/entry.actions.ts'
import {buildMatterClassificationSelects, newMatterFields} from '#modules/damrongtham/entry/entry.fields.ts'
import {buildMatterChoices} from '#modules/damrongtham/entry/entry.ts'
import {joinMatters} from '#modules/damrongtham/joining/joining.actions.ts'
import {matterNumber} from '#modules/damrongtham/matter/matter.ts'
import {loadCentreOptionLists} from '#modules/damrongtham/option-lists.ts'
import {revealPetitioner} from '#modules/damrongtham/petitioner/petitioner.actions.ts'
import {redactMatter} from '#modules/damrongtham/redaction/redaction.actions.ts'
import {parseFields} from '#web'
import {deskText as text} from './texts/index.ts'

const letter = {
  name: text.mill.petitioner,
  address: text.mill.address,
  what: text.mill.what,
  title: text.mill.title,
  place: 'คำชะอี คำบก',
  topic: 'เหตุเดือดร้อนรำคาญ',
  channel: 'จดหมาย',
  nature: 'complaint',
  petitionerKind: 'person',
}

/**
 * Registers four more example petitions. The first demonstrates three features: merging duplicates, redacting personal
 * data, and revealing the petitioner's identity.
 */
export const seedFrontDeskPetitions = (deps: Deps, head: Caller, unitId: string): Promise<void> =>
  transact(deps, head, async (tx) => {
    const fields = {
      ...newMatterFields,
      ...buildMatterClassificationSelects(buildMatterChoices(await loadCentreOptionLists(tx.db, tx.today))),
    }
    const enter = async (more = {}) =>
      (await registerNewMatter(tx, deps, unitId, parseFields(fields, {...letter, ...more}))).matter
    const [first, ...others] = [await enter(), await enter(), await enter({channel: 'ตู้ราชสีห์'})]
    await joinMatters(tx, deps.keys, first, {ids: others.map(({id}) => id)})
    await redactMatter(tx, first.id, {phrases: text.mill.neighbour, fileIds: [], reason: text.mill.redactionReason})
    await revealPetitioner(tx, deps.keys, first.id, {reason: text.mill.revealReason})
    await enter({title: '', what: text.mill.reminder, about: matterNumber(first)})
  })
