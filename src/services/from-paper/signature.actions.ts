// The guards that every signature from paper passes, whichever form, import or correction brings it.

import {type Deps, type NewEvent, recordKinds, type Tx} from '#core'
import {invalid} from '#lib'
import {overseerAccounts} from '#services/accounts'
import {awaitComparison, comparerOf, typedOn} from './comparison.actions.ts'
import {actLabel, eventOf, type PaperRecordTable, paperAct} from './paper-record.ts'
import {type Holder, identifySigner, isOwnMatter, type Power, type Typing} from './signer.ts'

export const typingIn = ({db, actor}: Tx, deps: Deps): Typing => ({...deps, db, actor})

export type SignerOptions = {
  /** In place of the act's own, where it depends on more than the record. */
  power?: Power | undefined
  /** The form's field for the signer, if it is not `signer`. */
  field?: string
  /** A signer who was chosen among the holders and checked already, since two of them may share a name. */
  holder?: Holder | undefined
  /** Scans that are stored already, for a second person to compare. */
  fileIds?: string[]
  /** What he is shown beside the facts of the power. */
  facts?: Power['facts']
  /** The message that titles his comparison, in place of the act's. */
  label?: string
}

const unknownPower: Power = {holders: async () => []}

const raisedAlerts = new WeakMap<Tx['db'], Set<string>>()

/** One paper may be about many records, such as a letter that answers several findings. It raises each alert once. */
function recordAlertOnce(tx: Tx, event: NewEvent): void {
  const raised = raisedAlerts.get(tx.db) ?? new Set<string>()
  const sentence = JSON.stringify({...event.alert, concerns: null})
  if (!raised.has(sentence)) tx.record(event)
  raisedAlerts.set(tx.db, raised.add(sentence))
}

/**
 * Checks the signer of an entry. An own matter makes the whole form wait for a second person. An unverified name raises
 * an alert, and so does a power that has one. @returns the columns that say so @throws Refusal invalid at the signer's field
 */
export async function guardSignature(tx: Tx, deps: Deps, entry: PaperRecordTable, options: SignerOptions = {}) {
  const {act, subject, subjectId, unitId, signer, doneOn, paperNumber} = entry
  const typing = typingIn(tx, deps)
  const power = options.power ?? (await (await paperAct(deps.modules, act)).power?.(typing, entry)) ?? unknownPower
  const isTyped = signer !== null && !options.holder
  const {
    holder = options.holder,
    problem,
    isOutsider,
  } = isTyped ? await identifySigner(typing, power, signer, doneOn) : {}
  if (problem) throw invalid([{field: options.field ?? 'signer', message: problem}])
  const unverified = signer !== null && !holder
  const label = await actLabel(typing, entry)
  const columns = {signerId: holder?.id ?? null, signerOffice: holder?.office ?? null, unverified: Number(unverified)}
  if (!isOwnMatter(tx.actor, power)) {
    const alert = {key: 'paperRecord.alert.unverified', values: {name: signer ?? '', act: {key: label}, day: doneOn}}
    if (unverified && !isOutsider) {
      const concerns =
        (await overseerAccounts(tx.db, tx.today)).find((each) => isOwnMatter(each, power))?.accountId ?? null
      recordAlertOnce(tx, {...eventOf('unverified', entry), after: {paperSigner: signer}, alert: {...alert, concerns}})
    }
    if (!power.alert) return {...columns, comparedByName: null}
    // an entry that an earlier release left waiting is still compared
    const comparedByName = comparerOf(tx)
    const record = {...entry, ...power.about}
    if (!comparedByName) recordAlertOnce(tx, {...eventOf('uncompared', record), alert: power.alert})
    return {...columns, recordedOn: typedOn(tx), comparedByName}
  }
  const kind = recordKinds(deps).get(subject)
  const {about = {subject, subjectId, href: kind?.href?.(subjectId) ?? '/'}, concerned = [], document} = power
  const isSecret = (await kind?.isSecret?.(typing, subjectId)) === true
  const facts = [...(power.facts ?? []), ...(options.facts ?? [])]
  const claim = {signer, unverified, doneOn, paperNumber, facts, document, fileIds: options.fileIds ?? []}
  return {
    ...columns,
    recordedOn: typedOn(tx),
    comparedByName: awaitComparison(tx, {
      act,
      label: options.label ?? label,
      unitId,
      ...about,
      isSecret,
      concerned,
      claim,
    }),
  }
}
