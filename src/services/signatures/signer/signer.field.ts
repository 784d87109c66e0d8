// The one field that chooses a signer. It offers those who may sign, and takes another name where a form allows it.

import {type Deps, mandateKinds, type Translate} from '#core'
import type {Problem} from '#lib'
import {addDays, isSameName} from '#thai'
import type {Widget} from '#web'
import {type Ctx, field, type Option} from '#web'
import {buildFieldError, thaiDate} from '#web/fields'
import {loadSignatureHandler} from '../signature.ts'
import {
  type AuthorisedSigner,
  findSignerConflict,
  isSamePerson,
  type SignerCheckContext,
  type SigningPolicy,
} from './policy.ts'
import type {StatedSigner} from './signature-block.ts'

const label = 'paperRecord.field.signer'

/** The field's value is the `choice` or name of a listed signer, or a typed name. Its options come from the widgets. */
export const signerField = field.choiceOrText(200, {label})
export const optionalSignerField = field.choiceOrText(200, {label, optional: true})

/** What the lines under the signature say about a signer who is not listed. */
export const signerCapacityFields = {
  signerCapacity: field.select(['holder', ...mandateKinds], 'decision.capacity', {
    label: 'paperRecord.field.signerCapacity',
    optional: true,
    blank: null,
  }),
  signerPost: field.text(200, {
    label: 'paperRecord.field.signerPost',
    help: 'paperRecord.help.signerPost',
    optional: true,
  }),
}

export const validateSignerPost = ({signerCapacity, signerPost}: Omit<StatedSigner, 'signer'>): Problem[] =>
  signerCapacity && signerCapacity !== 'holder' && !signerPost
    ? [buildFieldError('signerPost', 'paperRecord.problem.noPost')]
    : []

type OfferedSigner = {name: string | null; choice?: string; lines?: string[]}

/**
 * Builds the widget of the signer field: a choice for each signer, with the position in which that person signs.
 * @param takesOther whether the user may type the name of somebody else
 */
export function buildSignerWidget(signers: readonly OfferedSigner[], takesOther: boolean): Partial<Widget> {
  const options = new Map<string, Option>()
  for (const {name, choice = name ?? '', lines = []} of signers) {
    const post = lines.slice(1).join(' ')
    options.getOrInsert(choice, {value: choice, label: name || post || '–', ...(name && post && {help: post})})
  }
  if (options.size === 0) return {}
  return {kind: 'radios', options: [...options.values()], ...(takesOther && {other: 'paperRecord.signer.other'})}
}

/** Builds the widgets of `signerCapacityFields`, which are shown only for a typed name. */
export function buildCapacityWidgets(signer: Partial<Widget>, named = (part: string) => part) {
  const shown = signer.other ? {shownIf: {field: named('signer'), is: ['']}} : {}
  return {[named('signerCapacity')]: {...shown, optional: false}, [named('signerPost')]: shown}
}

/**
 * Builds the signer field's widget for a paper that was signed without Mukda. Until a date is entered, it offers the
 * authorised signers of today and of the past year. It proposes the signer whom the document names, or else the holder
 * of the office or whoever acts for the holder.
 */
export async function signerWidget(
  {actor, clock}: SignerCheckContext,
  power: SigningPolicy,
  typedDay?: unknown,
): Promise<Partial<Widget>> {
  if (power.isOutside) return {}
  const day = thaiDate().safeParse(typedDay).data
  const days = day ? [day] : [0, -120, -365].map((back) => addDays(clock.today(), back))
  const isFree = (holder: AuthorisedSigner) => !findSignerConflict(actor, power, (each) => isSamePerson(each, holder))
  const [present = [], ...earlier] = await Array.fromAsync(days, async (each) =>
    (await power.holders(each)).filter(isFree),
  )
  const signers = [...present, ...earlier.flat()]
  const help = power.isFromAgency ? {} : {help: `paperRecord.signer.${signers.length > 0 ? 'offered' : 'noneKnown'}`}
  const expected = signers.length > 0 && (await power.findExpectedName?.(day ?? clock.today()))
  const proposed =
    signers.find(({name}) => expected && isSameName(name, expected)) ??
    present.find(({capacity}) => capacity !== 'delegated') ??
    present[0]
  return {...buildSignerWidget(signers, true), ...help, initial: proposed?.choice ?? proposed?.name}
}

/**
 * Creates the `widgets` callback of a form that records a signature of the type `act`, whose handler must have a
 * `power`. The callback receives no `id` if the form creates the record.
 */
export const createSignerWidgets =
  (deps: Deps, act: string, dayField = 'doneOn') =>
  async ({id = '', unitId}: {id?: string; unitId: string | null}, _: Translate, {state}: Ctx) => {
    const context = {...deps, actor: state.caller.actor}
    const power = await (await loadSignatureHandler(deps.modules, act)).power?.(context, {subjectId: id, unitId})
    const signer = power ? await signerWidget(context, power, state.body[dayField]) : {}
    return {...buildCapacityWidgets(signer), signer}
  }
