// The form shared by three actions: writing a referral letter, correcting it, and forwarding a returned referral to
// another agency.

import {can, type Deps, type Translate} from '#core'
import {formatFileSize, readFileName} from '#services/files'
import {createFormProposals, readProposalAnswers} from '#services/proposed-texts'
import {type Ctx, formGroup, type Routes} from '#web'
import {hasFormFieldParseFailure} from '../desk/matter-form.ts'
import {requireMatter} from '../matter/load.ts'
import {matterCrumbs, matterPath} from '../matter/matter.ts'
import type {MatterTable} from '../matter/tables.ts'
import {
  correctReferralLetter,
  forwardReturnedReferral,
  hasUndisclosedPetitioner,
  listEnclosableFiles,
  proposeReferralLetter,
  validateReferralLetter,
} from './letter.actions.ts'
import {referralLetterTexts, toStartingDraft} from './letter.texts.ts'
import {listRecipientAgencies} from './letter.ts'
import {agencyOptions, type ReferralLetterInput, referralLetterFields} from './link.fields.ts'
import {listMatterReferrals, listReferralEntries, loadReferralOriginalMatter} from './link.store.ts'
import {
  canDisclosePetitionerName,
  canReferMatter,
  findLastWrittenLetter,
  isDraftReferral,
  newReferralPath,
  parseEnclosedFileIds,
  referralPath,
  referralSubject,
} from './link.ts'
import {referralCrumbs, requireReferralFromUrl} from './load.ts'
import {resolveMatterSigner} from './signer.ts'
import type {ReferralEntryTable, ReferralTable} from './tables.ts'

/**
 * The records that the letter form works on. `link` is the referral being corrected or forwarded, and `last` is the letter
 * that a new one starts with.
 */
type LetterFormContext = {origin: MatterTable; link?: ReferralTable; last?: ReferralTable | undefined}

export function referralLetterRoutes(router: Routes, deps: Deps): void {
  const {db, clock} = deps
  const back = ({origin, link}: LetterFormContext) => (link ? referralPath(link.id) : matterPath(origin.id))
  const form = formGroup<LetterFormContext>(router, deps, {
    messages: 'link',
    flashOf: () => 'link.said.saved',
    above: ({origin, link}, t) => (link ? referralCrumbs(link, t) : matterCrumbs(origin, t)),
    back,
  })
  async function ofMatter(ctx: Ctx) {
    const origin = await requireMatter(ctx, deps, 'edit')
    return {origin, last: findLastWrittenLetter(await listMatterReferrals(db, origin.id))}
  }
  async function ofLink(ctx: Ctx) {
    const link = await requireReferralFromUrl(ctx, deps, 'edit')
    return {link, origin: await loadReferralOriginalMatter(db, link)}
  }
  const paths = {
    new: newReferralPath(':id'),
    correct: `${referralPath(':id')}/correct`,
    on: `${referralPath(':id')}/on`,
  }

  const shared = (name: keyof typeof paths) => ({
    path: paths[name],
    elsewhere(occasion: LetterFormContext) {
      const {origin, link} = occasion
      const isPossible = !link
        ? canReferMatter(origin)
        : name === 'on'
          ? link.state === 'not-ours'
          : isDraftReferral(link)
      return isPossible ? null : {location: back(occasion), flash: {key: 'link.problem.notNow'}}
    },
    fields: referralLetterFields,
    proposes: createFormProposals<ReferralTable, LetterFormContext>(deps, referralLetterTexts, {
      rowOf: ({origin, link, last}) => toStartingDraft(origin, link ?? last),
    }),
    async widgets({origin}: LetterFormContext, _: Translate, {method, state}: Ctx) {
      const options = agencyOptions(await listRecipientAgencies(db, origin.unitId, clock.today()))
      const isHead = can(state.caller.ability, 'settle', referralSubject, {unitId: origin.unitId, hidden: 0})
      const files = (await listEnclosableFiles(db, origin)).map((file) => ({
        value: file.id,
        label: readFileName(deps, file),
        help: formatFileSize(file.size),
      }))
      return {
        fileIds: files.length > 0 ? {options: files, help: 'link.form.filesHelp'} : null,
        filesChecked: files.length > 0 && (await hasUndisclosedPetitioner(db, deps.keys, origin)) ? {} : null,
        agencyId: {label: 'link.form.agencyId', optional: false, options},
        namesake: method === 'POST' ? {} : null,
        needed: isHead && informantDisclosure(origin) === 'blank' ? {} : null,
      }
    },
    version: ({link}: LetterFormContext) => link?.version,
    async page({origin, link}: LetterFormContext, t: Translate) {
      const informant = informantDisclosure(origin)
      const isDecided = name === 'correct' && informant === 'blank' && link?.informant === 'needed'
      const {office, isSecret} = await resolveMatterSigner(db, origin.id, clock.today())
      const signer = !office
        ? t('concern.problem.noSigner')
        : isSecret
          ? t('concern.letter.lead', {post: t(`role.${office}`)})
          : t('link.form.lead')
      const lead = `${signer} ${t(`link.form.informant.${isDecided ? 'needed' : informant}`)}`
      return {title: t(`link.way.${name}`), lead, verb: t('link.form.submit')}
    },
    async check(input: Partial<ReferralLetterInput>, {origin, link}: LetterFormContext) {
      if (!hasFormFieldParseFailure(input)) return []
      const others = (await listMatterReferrals(db, link?.matterId ?? origin.id)).filter(
        ({id}) => name === 'on' || id !== link?.id,
      )
      const {agencyId = null, outside = null, title = '', what = '', spot = null, namesake} = input
      const letter = {...input, agencyId, outside, title, what, spot, namesake, needed: null}
      return (await validateReferralLetter({db, today: clock.today()}, deps, {origin, others}, letter)).problems
    },
    redirect: referralPath,
  })
  form('new', {
    ...shared('new'),
    load: ofMatter,
    values: ({last}) => (last ? letterValues(last) : {soFar: 'not-yet'}),
    run: (tx, {origin}, letter, {ctx}) => proposeReferralLetter(tx, deps, origin.id, withAnswers(letter, ctx)),
    created: true,
  })
  form('correct', {
    ...shared('correct'),
    load: ofLink,
    values: ({link}) => ({
      ...letterValues(link),
      ...recipientValues(link),
      addressee: link.addressee,
      asked: link.asked > link.exempt,
    }),
    run: (tx, {link}, letter, {version, ctx}) =>
      correctReferralLetter(tx, deps, link.id, version, withAnswers(letter, ctx)),
  })
  form('on', {
    ...shared('on'),
    load: ofLink,
    async values({link}) {
      const returned = (await listReferralEntries(db, [link.id])).find(({kind}) => kind === 'not-ours')
      return {...letterValues(link), ...(returned && recipientValues(returned))}
    },
    run: (tx, {link}, letter, {version, ctx}) =>
      forwardReturnedReferral(tx, deps, link.id, version, withAnswers(letter, ctx)),
    created: true,
  })
}

const informantDisclosure = (origin: MatterTable) =>
  !canDisclosePetitionerName(origin) ? 'never' : origin.mayShare === 1 ? 'agreed' : 'blank'

const withAnswers = (letter: ReferralLetterInput, ctx: Ctx) => ({...letter, answers: readProposalAnswers(ctx)})

function letterValues(link: ReferralTable) {
  const {soFar, enclosures} = link
  return {soFar, enclosures, fileIds: parseEnclosedFileIds(link).map(([originalId]) => originalId)}
}

const recipientValues = ({agencyId, agencyName}: Pick<ReferralEntryTable, 'agencyId' | 'agencyName'>) =>
  agencyId === null ? {outside: agencyName} : {agencyId}
