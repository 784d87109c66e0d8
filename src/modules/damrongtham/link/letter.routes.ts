// The form shared by three actions: writing a referral letter, correcting it, and forwarding a returned referral to
// another agency.

import {can, type Deps, type Translate} from '#core'
import {fileName, fileSize} from '#services/files'
import {type Ctx, formGroup, type Routes} from '#web'
import {hasWrongField} from '../desk/matter-form.ts'
import {placeOf} from '../matter/matter.page.ts'
import {matterCrumbs, matterPath} from '../matter/matter.ts'
import {openMatter} from '../matter/opened.ts'
import type {MatterTable} from '../matter/tables.ts'
import {correctLetter, enclosable, examine, hidesSomebody, passOn, proposeLetter} from './letter.actions.ts'
import {agenciesOf} from './letter.ts'
import {agencyOptions, type Letter, letterFields} from './link.fields.ts'
import {entriesOf, linksOf, originOf} from './link.store.ts'
import {
  enclosedIn,
  isDraft,
  isEarlierLetter,
  isSendable,
  linkPath,
  linkSubject,
  mayBeNamed,
  newLinkPath,
} from './link.ts'
import {linkCrumbs, openLink} from './opened.ts'
import {signingOf} from './signer.ts'
import type {EntryTable, LinkTable} from './tables.ts'

/** The records that the letter form works on. `link` is the referral being corrected or forwarded. */
type Occasion = {origin: MatterTable; link?: LinkTable}

export function letterRoutes(router: Routes, deps: Deps): void {
  const {db, clock} = deps
  const back = ({origin, link}: Occasion) => (link ? linkPath(link.id) : matterPath(origin.id))
  const form = formGroup<Occasion>(router, deps, {
    messages: 'link',
    flashOf: () => 'link.said.saved',
    above: ({origin, link}, t) => (link ? linkCrumbs(link, t) : matterCrumbs(origin, t)),
    back,
  })
  const ofMatter = async (ctx: Ctx) => ({origin: await openMatter(ctx, deps, 'edit')})
  async function ofLink(ctx: Ctx) {
    const link = await openLink(ctx, deps, 'edit')
    return {link, origin: await originOf(db, link)}
  }
  const paths = {new: newLinkPath(':id'), correct: `${linkPath(':id')}/correct`, on: `${linkPath(':id')}/on`}

  const shared = (name: keyof typeof paths) => ({
    path: paths[name],
    elsewhere(occasion: Occasion) {
      const {origin, link} = occasion
      const isPossible = !link ? isSendable(origin) : name === 'on' ? link.state === 'not-ours' : isDraft(link)
      return isPossible ? null : {location: back(occasion), flash: {key: 'link.problem.notNow'}}
    },
    fields: letterFields,
    async widgets({origin}: Occasion, _: Translate, {method, state}: Ctx) {
      const options = agencyOptions(await agenciesOf(db, origin.unitId, clock.today()))
      const isHead = can(state.caller.ability, 'settle', linkSubject, {unitId: origin.unitId, hidden: 0})
      const files = (await enclosable(db, origin)).map((file) => ({
        value: file.id,
        label: fileName(deps, file),
        help: fileSize(file.size),
      }))
      return {
        fileIds: files.length > 0 ? {options: files, help: 'link.form.filesHelp'} : null,
        filesChecked: files.length > 0 && (await hidesSomebody(db, deps.keys, origin)) ? {} : null,
        agencyId: {label: 'link.form.agencyId', optional: false, options},
        namesake: method === 'POST' ? {} : null,
        needed: isHead && informantOf(origin) === 'blank' ? {} : null,
      }
    },
    version: ({link}: Occasion) => link?.version,
    async page({origin, link}: Occasion, t: Translate) {
      const informant = informantOf(origin)
      const isDecided = name === 'correct' && informant === 'blank' && link?.informant === 'needed'
      const {office, isSecret} = await signingOf(db, origin.id, clock.today())
      const signer = !office
        ? t('concern.problem.noSigner')
        : isSecret
          ? t('concern.letter.lead', {post: t(`role.${office}`)})
          : t('link.form.lead')
      const lead = `${signer} ${t(`link.form.informant.${isDecided ? 'needed' : informant}`)}`
      return {title: t(`link.way.${name}`), lead, verb: t('link.form.submit')}
    },
    async check(input: Partial<Letter>, {origin, link}: Occasion) {
      if (!hasWrongField(input)) return []
      const others = (await linksOf(db, link?.matterId ?? origin.id)).filter(({id}) => name === 'on' || id !== link?.id)
      const {agencyId = null, outside = null, title = '', what = '', spot = null, namesake} = input
      const letter = {...input, agencyId, outside, title, what, spot, namesake, needed: null}
      return (await examine({db, today: clock.today()}, deps, {origin, others}, letter)).problems
    },
    redirect: linkPath,
  })
  form('new', {
    ...shared('new'),
    load: ofMatter,
    async values({origin}) {
      // A letter to a further agency is prefilled with the text of the previous letter.
      const last = (await linksOf(db, origin.id)).findLast((link) => !isEarlierLetter(link))
      return last ? textOf(last) : {title: origin.title, what: origin.what, spot: placeOf(origin), soFar: 'not-yet'}
    },
    run: (tx, {origin}, letter) => proposeLetter(tx, deps, origin.id, letter),
    created: true,
  })
  form('correct', {
    ...shared('correct'),
    load: ofLink,
    values: ({link}) => ({
      ...textOf(link),
      ...bodyValues(link),
      addressee: link.addressee,
      asked: link.asked > link.exempt,
    }),
    run: (tx, {link}, letter, {version}) => correctLetter(tx, deps, link.id, version, letter),
  })
  form('on', {
    ...shared('on'),
    load: ofLink,
    async values({link}) {
      const returned = (await entriesOf(db, [link.id])).find(({kind}) => kind === 'not-ours')
      return {...textOf(link), ...(returned && bodyValues(returned))}
    },
    run: (tx, {link}, letter, {version}) => passOn(tx, deps, link.id, version, letter),
    created: true,
  })
}

const informantOf = (origin: MatterTable) =>
  !mayBeNamed(origin) ? 'never' : origin.mayShare === 1 ? 'agreed' : 'blank'

function textOf(link: LinkTable) {
  const {title, what, spot, soFar, enclosures} = link
  return {title, what, spot, soFar, enclosures, fileIds: enclosedIn(link).map(([originalId]) => originalId)}
}

const bodyValues = ({agencyId, agencyName}: Pick<EntryTable, 'agencyId' | 'agencyName'>) =>
  agencyId === null ? {outside: agencyName} : {agencyId}
