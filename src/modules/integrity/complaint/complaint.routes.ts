import {can, type Deps, transact} from '#core'
import {invalid, notFound, type Problem} from '#lib'
import {provinceUnit} from '#modules/compliance'
import type {PostHeld} from '#modules/personnel'
import {cleanUploads, fileProblems} from '#services/files'
import {readSetting} from '#services/settings'
import {cleanText} from '#thai'
import {type Ctx, callerOf, formGroup, type Routes, translatorFor} from '#web'
import {complaintsPath, docketPath, docketSubject} from '../docket/docket.ts'
import {officialMeant} from '../step/ask.ts'
import {enterComplaint} from './complaint.actions.ts'
import {bodies, type EntryInput, entryFields, entryGroups, entryPath, entryProblems} from './complaint.ts'

export function complaintRoutes(router: Routes, deps: Deps): void {
  async function examine(input: Partial<EntryInput>, unitId: string, {state}: Ctx) {
    const today = deps.clock.today()
    const {accused, problems} = await accusedIn(deps, unitId, input.accused)
    const wrongFiles = await fileProblems(state.uploads, await readSetting(deps.db, 'files.megabytes', today))
    return {accused, problems: [...entryProblems(input, today), ...problems, ...wrongFiles]}
  }
  formGroup(router, deps, {
    messages: 'intake',
    keyOf: () => 'intake',
    above: (_, t) => [{label: t('docket.complaints'), href: complaintsPath}],
  })('new', {
    path: entryPath,
    async load(ctx) {
      const unitId = await provinceUnit(deps.db)
      if (unitId === null || !can(ctx.state.caller.ability, 'enter', docketSubject, {unitId})) throw notFound()
      return unitId
    },
    fields: entryFields,
    values: () => ({receivedOn: deps.clock.today()}),
    view: 'integrity/complaint/form',
    async model(_, shown, ctx) {
      const page = await shown.page()
      const groups = Object.entries(entryGroups).map(([group, fields]) => ({
        heading: translatorFor(ctx)(`intake.group.${group}`),
        list: page.form.list.filter(({name}) => name in fields),
      }))
      return {...page, groups}
    },
    // Validate here only if a field failed to parse. Otherwise `handle` validates, and reports every unknown official
    // and invalid file.
    check: async (input, unitId, ctx) =>
      Object.values<unknown>(input).includes(undefined) ? (await examine(input, unitId, ctx)).problems : [],
    async handle(unitId, input, {ctx}) {
      const {accused, problems} = await examine(input, unitId, ctx)
      if (problems.length > 0) throw invalid(problems)
      const files = [
        ...(bodies.includes(input.channel)
          ? input.files.map((file) => ({...file, isClean: true}))
          : await cleanUploads(input.files)),
        ...input.sealedFiles.map((file) => ({...file, isClean: false})),
      ]
      let flash = 'intake.said.entered'
      const location = await transact(deps, callerOf(ctx), async (tx) => {
        const {id, isRepeated} = await enterComplaint(tx, deps, {unitId, input, accused, files})
        if (isRepeated) flash = 'intake.said.repeated'
        return id === null ? complaintsPath : docketPath(id)
      })
      // Refresh the permissions, because an API client gets the docket in this response and needs the new assignment to
      // read it.
      ctx.state.caller.ability = await deps.abilityOf(ctx.state.caller.actor)
      return {location, flash}
    },
    redirect: ({location}) => location,
    flash: ({flash}) => flash,
    created: true,
  })
}

const mostAccused = 30

/** Resolves the entered names, one per line, to officials, and reports the names that cannot be resolved. */
async function accusedIn({db, clock}: Deps, provinceId: string, typed?: string | null) {
  const names = [...new Set((typed ?? '').split('\n').map(cleanText))].filter(Boolean)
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
