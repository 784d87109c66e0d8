import {can, type Deps, translator} from '#core'
import {forbidden, orNotFound} from '#lib'
import {unitNamed} from '#modules/personnel'
import {officeNames, postOf} from '#services/approvals'
import {draftCallout, duplicateNumberQuestions, showIssued, signerNote} from '#services/documents'
import {type Ctx, formGroup, idParam, loadEntry, queryOf, type Routes, translatorFor, withdrawalForm} from '#web'
import {secretTitleOf} from '../agenda/download-name.ts'
import {groupHeads} from '../assignment/owner.ts'
import {hasBlank} from './decided.ts'
import {tasksOf} from './resolution.store.ts'
import {resolutionSubject} from './resolution.ts'
import {changeLetter, checkLetter, letterFields, letterWithdrawal, writeLetter} from './resolution-letter.actions.ts'
import {draftLetter, isOutdated, itemOf, resolutionLetter} from './resolution-letter.page.ts'
import {lettersOf, resolutionToTell} from './resolution-letter.store.ts'
import {letterPath, lettersPath} from './resolution-letter.ts'

const base = lettersPath(':id')
const one = `${base}/:letter`

export function resolutionLetterRoutes(router: Routes, deps: Deps): void {
  const load = (ctx: Ctx) => resolutionOf(ctx, deps)
  const loadLetter = loadEntry(deps, load, lettersOf, 'letter')
  const form = formGroup(router, deps, {
    messages: 'resolutionLetter',
    keyOf: (name) => `resolutionLetter.${name}`,
    load,
    above: (resolution) => [{label: resolution.title, href: itemOf(resolution)}],
  })
  for (const [name, path, postTo, flash] of [
    ['new', `${base}/new`, base, 'resolutionLetter.said.written'],
    ['change', one, one, 'resolutionLetter.said.changed'],
  ] as const)
    form(name, {
      path,
      postTo,
      load: async (ctx: Ctx) => (name === 'new' ? {...(await load(ctx)), entry: null} : await loadLetter(ctx)),
      fields: letterFields,
      widgets: ({entry: letter}) => (letter?.sentOn ? {scan: null, signerChanges: null} : {reason: null}),
      async values({entry: letter, ...resolution}, ctx) {
        if (letter) return letter
        const concerned = concernedIn(ctx, null)
        const draft = draftLetter(resolution, await tasksOf(deps.db, resolution.id), concerned, deps.clock.today())
        return {...draft, addressee: groupHeads.get(concerned) ?? (await headOf(deps, concerned)) ?? concerned}
      },
      version: ({entry: letter}) => letter?.version,
      page: ({entry: letter, ...resolution}, t, ctx) => ({
        callout:
          letter && !letter.sentOn
            ? draftCallout(t, resolutionLetter.name, letter.id, `${letterPath(letter)}/print`)
            : null,
        lead: resolution.title,
        hidden: [{name: 'concerned', value: concernedIn(ctx, letter)}],
      }),
      questions: async ({entry}, {letter, sentOn}) =>
        letter === entry?.letter
          ? []
          : duplicateNumberQuestions(deps.db, letter, sentOn, {
              kind: resolutionLetter.name,
              subjectId: entry?.id ?? '',
            }),
      check: (input, resolution) => checkLetter(input, resolution.resolvedOn, deps.clock.today()),
      run: (tx, {id, entry: letter}, input, {version}) =>
        letter ? changeLetter(tx, deps, id, letter.id, {...input, version}) : writeLetter(tx, deps, id, input),
      flash,
    })
  form('removal', {
    path: `${one}/removal`,
    load: loadLetter,
    ...withdrawalForm(deps, letterWithdrawal),
    lead: ({entry}) => ({name: entry.addressee}),
    page: () => ({grave: true}),
  })
  router.get(`${one}/print`, async (ctx) => {
    const {entry: letter, ...resolution} = await loadLetter(ctx)
    const t = translatorFor(ctx)
    const drafting = letter.sentOn === null
    const warnings = [
      ...((await isOutdated(deps.db, letter.id)) ? ['resolutionLetter.outdated'] : []),
      ...(hasBlank(resolution.text) ? ['resolution.hasBlank'] : []),
    ]
    const href = itemOf(resolution)
    const since = warnings.map((key) => (drafting ? signerNote(t, {key}, href) : {text: t(key), href}))
    const mark = resolution.secrecy === 'open' ? null : translator('th')(`agenda.secrecy.${resolution.secrecy}`)
    const secretTitle = secretTitleOf(`แจ้งมติ ${letter.letter ?? 'ร่าง'}`, mark, resolution)
    await showIssued(ctx, deps, resolutionLetter, letter.id, {drafting, since, secretTitle})
  })
}

/** Loads the resolution in the URL, and requires permission to edit it. */
async function resolutionOf(ctx: Ctx, deps: Deps) {
  const {ability} = ctx.state.caller
  const resolution = orNotFound(await resolutionToTell(deps.db, ability, idParam(ctx)))
  if (!can(ability, 'edit', resolutionSubject, resolution)) throw forbidden()
  return resolution
}

const concernedIn = (ctx: Ctx, letter: {concerned: string | null} | null): string =>
  String(ctx.state.body.concerned ?? letter?.concerned ?? (queryOf(ctx).to ?? '').slice(0, 255))

/** Returns the title of the head of the unit with this name, or null if no unit has the name. */
async function headOf(deps: Deps, name: string): Promise<string | null> {
  const unit = name === '' ? null : await unitNamed(deps.db, name)
  if (!unit) return null
  return postOf(unit.kind === 'province' ? 'governor' : 'unit-head', await officeNames(deps, deps.db, unit.id))
}
