import {can, type Deps, transact} from '#core'
import {notFound, type Problem} from '#lib'
import {provinceUnit} from '#modules/compliance'
import type {PostHeld} from '#modules/personnel'
import {cleanUploads, fileProblems, uploadsOf} from '#services/files'
import {readSetting} from '#services/settings'
import {cleanText, formatDay} from '#thai'
import {
  type Ctx,
  callerOf,
  type Done,
  type FormState,
  formPage,
  formRoute,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {readForm} from '#web/fields'
import {complaintsPath, docketPath, docketSubject} from '../docket/docket.ts'
import {officialMeant} from '../step/ask.ts'
import {enterComplaint} from './complaint.actions.ts'
import {bodies, entryFields, entryInput, entryPath, entryProblems} from './complaint.ts'

export function complaintRoutes(router: Routes, deps: Deps): void {
  formRoute(router, {
    path: entryPath,
    show: (ctx, formState) => showEntry(ctx, deps, formState),
    submit: (ctx) => submitEntry(ctx, deps),
  })
}

/** @throws Refusal not-found */
async function ownProvince(ctx: Ctx, {db}: Deps): Promise<string> {
  const unitId = await provinceUnit(db)
  if (unitId === null || !can(ctx.state.caller.ability, 'enter', docketSubject, {unitId})) throw notFound()
  return unitId
}

async function showEntry(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  await ownProvince(ctx, deps)
  const t = translatorFor(ctx)
  const place = {
    title: t('intake.title'),
    above: [{label: t('docket.complaints'), href: complaintsPath}],
    lead: t('intake.lead'),
    verb: t('intake.submit'),
    action: entryPath,
    back: complaintsPath,
  }
  const fields = entryFields(t)
  const first = {receivedOn: formatDay(deps.clock.today(), 'th', 'numeric')}
  const page = formPage(place, Object.values(fields).flat(), formState, t, first)
  const groups = Object.entries(fields).map(([name, own]) => ({
    heading: t(`intake.group.${name}`),
    list: own.map((field) => page.form.fields[field.name]),
  }))
  show(ctx, deps, 'integrity/complaint/form', {...page, groups}, formState.status)
}

const mostAccused = 30

/** The officials whose names were typed, one on each line. */
async function accusedIn({db, clock}: Deps, provinceId: string, typed: unknown) {
  const names = [
    ...new Set(
      String(typed ?? '')
        .split('\n')
        .map(cleanText),
    ),
  ].filter(Boolean)
  const accused = new Map<string | null, PostHeld>()
  const problems = [] as Problem[]
  if (names.length > mostAccused)
    problems.push({field: 'accused', message: {key: 'intake.problem.tooMany', values: {most: mostAccused}}})
  for (const name of names.slice(0, mostAccused)) {
    const found = await officialMeant({db, provinceId, day: clock.today()}, name.slice(0, 240))
    if ('key' in found) problems.push({field: 'accused', message: found})
    else accused.set(found.officialId, found)
  }
  return {accused: [...accused.values()], problems}
}

async function submitEntry(ctx: Ctx, deps: Deps): Promise<Done> {
  const unitId = await ownProvince(ctx, deps)
  const today = deps.clock.today()
  const {body, uploads} = ctx.state
  const {accused, problems} = await accusedIn(deps, unitId, body.accused)
  const wrongFiles = await fileProblems(uploads, await readSetting(deps.db, 'files.megabytes', today))
  const input = readForm(entryInput, body, [...entryProblems(body, today), ...problems, ...wrongFiles])
  const open = uploadsOf(uploads)
  const files = [
    ...(bodies.includes(input.channel) ? open.map((file) => ({...file, isClean: true})) : await cleanUploads(open)),
    ...uploadsOf(uploads, 'sealedFiles').map((file) => ({...file, isClean: false})),
  ]
  let flashKey = 'entered'
  const location = await transact(deps, callerOf(ctx), async (tx) => {
    const {id, isRepeated} = await enterComplaint(tx, deps, {unitId, given: input, accused, files})
    flashKey = isRepeated ? 'repeated' : 'entered'
    return id === null ? complaintsPath : docketPath(id)
  })
  // a program is answered with the docket at once, which only his new duty opens
  ctx.state.caller.ability = await deps.abilityOf(ctx.state.caller.actor)
  return {location, flash: {key: `intake.said.${flashKey}`}, created: true}
}
