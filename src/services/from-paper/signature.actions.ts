// The guards that every signature from paper passes, whichever form, import or correction brings it.

import {type Deps, recordKinds, type Tx} from '#core'
import {invalid} from '#lib'
import {overseerAccounts} from '#services/accounts'
import {awaitComparison, typedOn} from './comparison.actions.ts'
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

/** One paper may be about many records, such as a letter that answers several findings. It raises one alert. */
const lastAlert = new WeakMap<Tx['db'], string>()

/**
 * Checks the signer of an entry. An own matter makes the whole form wait for a second person, and an unverified name
 * raises an alert. @returns the columns that say so @throws Refusal invalid at the signer's field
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
    if (unverified && !isOutsider && lastAlert.get(tx.db) !== JSON.stringify(alert)) {
      lastAlert.set(tx.db, JSON.stringify(alert))
      const concerns =
        (await overseerAccounts(tx.db, tx.today)).find((each) => isOwnMatter(each, power))?.accountId ?? null
      tx.record({...eventOf('unverified', entry), after: {paperSigner: signer}, alert: {...alert, concerns}})
    }
    return {...columns, comparedByName: null}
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
