import {can, type Deps, translator} from '#core'
import {forbidden, orNotFound} from '#lib'
import {findUnitByName} from '#modules/personnel'
import {
  buildDraftLinksNotice,
  proposeDocumentSigner,
  showIssuedDocument,
  signedDocumentPart,
  signerNote,
} from '#services/documents'
import {createFormProposals, listChangedSourceNotes, readProposalAnswers} from '#services/proposed-texts'
import {formatOfficePosition, loadOfficeNames} from '#services/signatures'
import {
  type Ctx,
  createChildEntryLoader,
  formGroup,
  idParam,
  parseQueryParams,
  type Routes,
  translatorFor,
  withdrawalForm,
} from '#web'
import {formatSecretDocumentTitle} from '../agenda/download-name.ts'
import {letterAddresseeByUnitGroup} from '../assignment/owner.ts'
import {loadPossibleSigners, loadResolutionLetterSigning} from './letter-signer.ts'
import {resolutionDateOrder} from './resolution.invariants.ts'
import {listResolutionTasks} from './resolution.store.ts'
import {resolutionSubject} from './resolution.ts'
import {
  addResolutionLetter,
  changeResolutionLetter,
  resolutionLetterFields,
  resolutionLetterWithdrawal,
  validateResolutionLetter,
} from './resolution-letter.actions.ts'
import {
  buildTaskRequestParagraphs,
  isResolutionLetterOutdated,
  resolutionItemPath,
  resolutionLetterTemplate,
} from './resolution-letter.page.ts'
import {findResolutionForLetter, listResolutionLetters, type ResolutionForLetter} from './resolution-letter.store.ts'
import {resolutionLetterTexts} from './resolution-letter.texts.ts'
import {resolutionLetterPath, resolutionLettersPath} from './resolution-letter.ts'
import {hasUnfilledTemplatePlaceholder} from './resolution-wording.ts'
import type {ResolutionLetterTable} from './tables.ts'

const lettersRoute = resolutionLettersPath(':id')
const letterRoute = `${lettersRoute}/:letter`

export function resolutionLetterRoutes(router: Routes, deps: Deps): void {
  const load = (ctx: Ctx) => requireEditableResolution(ctx, deps)
  const loadLetter = createChildEntryLoader(deps, load, listResolutionLetters, 'letter')
  const form = formGroup(router, deps, {
    messages: 'resolutionLetter',
    keyOf: (name) => `resolutionLetter.${name}`,
    load,
    above: (resolution) => [{label: resolution.title, href: resolutionItemPath(resolution)}],
  })
  const proposes = createFormProposals(deps, resolutionLetterTexts, {
    rowOf: ({entry}: {entry: ResolutionLetterTable | null}) => orNotFound(entry),
  })
  for (const [name, path, postTo, flash] of [
    ['new', `${lettersRoute}/new`, lettersRoute, 'resolutionLetter.said.written'],
    ['change', letterRoute, letterRoute, 'resolutionLetter.said.changed'],
  ] as const)
    form(name, {
      path,
      postTo,
      load: async (ctx: Ctx) => (name === 'new' ? {...(await load(ctx)), entry: null} : await loadLetter(ctx)),
      fields: resolutionLetterFields,
      ...(name === 'change' && {proposes}),
      widgets: ({entry: letter}) => (letter?.sentOn ? {scan: null, signerChanges: null} : {reason: null}),
      async values({entry: letter, ...resolution}, ctx) {
        if (letter) return {...letter, signer: null}
        const concerned = readConcernedName(ctx, null)
        const tasks = await listResolutionTasks(deps.db, resolution.id)
        return {
          text: buildTaskRequestParagraphs(tasks, concerned, deps.clock.today()),
          addressee:
            letterAddresseeByUnitGroup.get(concerned) ?? (await findUnitHeadTitle(deps, concerned)) ?? concerned,
        }
      },
      version: ({entry: letter}) => letter?.version,
      page: ({entry: letter, ...resolution}, t, ctx) => ({
        callout:
          letter && !letter.sentOn
            ? buildDraftLinksNotice(
                t,
                resolutionLetterTemplate.name,
                letter.id,
                `${resolutionLetterPath(letter)}/print`,
              )
            : null,
        lead: resolution.title,
        hidden: [{name: 'concerned', value: readConcernedName(ctx, letter)}],
      }),
      // A stored letter's own signer takes the place of the last choice for such letters.
      suggest: async ({entry, ...resolution}) => entry && {signer: await findLetterSignerId(deps, resolution, entry)},
      part: signedDocumentPart<ResolutionForLetter & {entry: ResolutionLetterTable | null}>(
        deps,
        resolutionLetterTemplate,
        {
          day: 'sentOn',
          number: 'letter',
          subjectId: ({entry}) => entry?.id ?? '',
          signing: ({entry, ...resolution}) => loadPossibleSigners(deps, deps.db, resolution, entry ?? {sentOn: null}),
        },
      ),
      check: (input, {resolvedOn, entry}) => [
        ...validateResolutionLetter(input),
        ...resolutionDateOrder.listProblems(
          deps.clock.today(),
          {resolvedOn, letters: [{sentOn: input.sentOn}]},
          {resolvedOn, letters: [{sentOn: entry?.sentOn}]},
        ),
      ],
      run: (tx, {id, entry: letter}, input, {version, ctx}) =>
        letter
          ? changeResolutionLetter(tx, deps, id, letter.id, {...input, version}, readProposalAnswers(ctx))
          : addResolutionLetter(tx, deps, id, input),
      flash,
    })
  form('removal', {
    path: `${letterRoute}/removal`,
    load: loadLetter,
    ...withdrawalForm(deps, resolutionLetterWithdrawal),
    lead: ({entry}) => ({name: entry.addressee}),
    page: () => ({grave: true}),
  })
  router.get(`${letterRoute}/print`, async (ctx) => {
    const {entry: letter, ...resolution} = await loadLetter(ctx)
    const t = translatorFor(ctx)
    const drafting = letter.sentOn === null
    const warnings = [
      ...((await isResolutionLetterOutdated(deps.db, letter.id)) ? ['resolutionLetter.outdated'] : []),
      ...(hasUnfilledTemplatePlaceholder(resolution.text) ? ['resolution.hasBlank'] : []),
    ]
    const href = resolutionItemPath(resolution)
    const since = warnings.map((key) => (drafting ? signerNote(t, {key}, href) : {text: t(key), href}))
    since.push(...(await listChangedSourceNotes(ctx, deps, resolutionLetterTexts, [letter])))
    const mark = resolution.secrecy === 'open' ? null : translator('th')(`agenda.secrecy.${resolution.secrecy}`)
    const secretTitle = formatSecretDocumentTitle(`แจ้งมติ ${letter.letter ?? 'ร่าง'}`, mark, resolution)
    await showIssuedDocument(ctx, deps, resolutionLetterTemplate, letter.id, {drafting, since, secretTitle})
  })
}

/** Loads the resolution in the URL, and requires permission to edit it. */
async function requireEditableResolution(ctx: Ctx, deps: Deps) {
  const {ability} = ctx.state.caller
  const resolution = orNotFound(await findResolutionForLetter(deps.db, ability, idParam(ctx)))
  if (!can(ability, 'edit', resolutionSubject, resolution)) throw forbidden()
  return resolution
}

async function findLetterSignerId(deps: Deps, resolution: ResolutionForLetter, letter: ResolutionLetterTable) {
  const signing = await loadResolutionLetterSigning(deps, deps.db, resolution, letter)
  return proposeDocumentSigner(deps.db, {kind: resolutionLetterTemplate.name, subjectId: letter.id}, signing)
}

const readConcernedName = (ctx: Ctx, letter: {concerned: string | null} | null): string =>
  String(ctx.state.body.concerned ?? letter?.concerned ?? (parseQueryParams(ctx).to ?? '').slice(0, 255))

/** Returns the title of the head of the unit with this name, or null if no unit has the name. */
async function findUnitHeadTitle(deps: Deps, name: string): Promise<string | null> {
  const unit = name === '' ? null : await findUnitByName(deps.db, name)
  if (!unit) return null
  return formatOfficePosition(
    unit.kind === 'province' ? 'governor' : 'unit-head',
    await loadOfficeNames(deps, deps.db, unit.id),
  )
}
