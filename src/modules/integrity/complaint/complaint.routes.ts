import {can, type Deps, transact} from '#core'
import {invalid, notFound, type Problem} from '#lib'
import {findRootUnitId} from '#modules/compliance'
import type {OfficialPositionSummary} from '#modules/personnel'
import {stripUploadMetadata, validateUploads} from '#services/files'
import {readSetting} from '#services/settings'
import {cleanText} from '#thai'
import {type Ctx, formGroup, getCallerWithSubmissionId, type Routes, translatorFor} from '#web'
import {complaintsPath, docketPath, docketSubject} from '../docket/docket.ts'
import {resolveOfficialByName} from '../step/ask.ts'
import {enterComplaint} from './complaint.actions.ts'
import {
  type ComplaintEntryInput,
  complaintChannelsFromAuthorities,
  complaintEntryFields,
  complaintFieldGroups,
  newComplaintPath,
  validateComplaintEntry,
} from './complaint.ts'

export function complaintRoutes(router: Routes, deps: Deps): void {
  async function examine(input: Partial<ComplaintEntryInput>, unitId: string, {state}: Ctx) {
    const today = deps.clock.today()
    const {accused, problems} = await resolveAccused(deps, unitId, input.accused)
    const wrongFiles = await validateUploads(state.uploads, await readSetting(deps.db, 'files.megabytes', today))
    return {accused, problems: [...validateComplaintEntry(input, today), ...problems, ...wrongFiles]}
  }
  formGroup(router, deps, {
    messages: 'intake',
    keyOf: () => 'intake',
    above: (_, t) => [{label: t('docket.listTitle'), href: complaintsPath}],
  })('new', {
    path: newComplaintPath,
    async load(ctx) {
      const unitId = await findRootUnitId(deps.db)
      if (unitId === null || !can(ctx.state.caller.ability, 'enter', docketSubject, {unitId})) throw notFound()
      return unitId
    },
    fields: complaintEntryFields,
    values: () => ({receivedOn: deps.clock.today()}),
    view: 'integrity/complaint/form',
    async model(_, shown, ctx) {
      const page = await shown.page()
      const groups = Object.entries(complaintFieldGroups).map(([group, fields]) => ({
        heading: translatorFor(ctx)(`intake.group.${group}`),
        list: page.form.list.filter(({name}) => name in fields),
      }))
      return {...page, groups}
    },
    // If a field failed to parse, `handle` will not run, so report the other errors here. Otherwise leave validation to
    // `handle`, which reports every unknown official and invalid file.
    check: async (input, unitId, ctx) =>
      Object.values<unknown>(input).includes(undefined) ? (await examine(input, unitId, ctx)).problems : [],
    async handle(unitId, input, {ctx}) {
      const {accused, problems} = await examine(input, unitId, ctx)
      if (problems.length > 0) throw invalid(problems)
      const files = [
        ...(complaintChannelsFromAuthorities.includes(input.channel)
          ? input.files.map((file) => ({...file, isClean: true}))
          : await stripUploadMetadata(input.files)),
        ...input.sealedFiles.map((file) => ({...file, isClean: false})),
      ]
      let flash = 'intake.said.entered'
      const location = await transact(deps, getCallerWithSubmissionId(ctx), async (tx) => {
        const {id, isRepeated} = await enterComplaint(tx, deps, {unitId, input, accused, files})
        if (isRepeated) flash = 'intake.said.repeated'
        return id === null ? complaintsPath : docketPath(id)
      })
      return {location, flash}
    },
    redirect: ({location}) => location,
    flash: ({flash}) => flash,
    created: true,
  })
}

const maxAccused = 30

/** Resolves the entered names, one per line, to officials, and reports the names that cannot be resolved. */
async function resolveAccused({db, clock}: Deps, provinceId: string, typed?: string | null) {
  const names = [...new Set((typed ?? '').split('\n').map(cleanText))].filter(Boolean)
  const accused = new Map<string | null, OfficialPositionSummary>()
  const problems = [] as Problem[]
  if (names.length > maxAccused)
    problems.push({field: 'accused', message: {key: 'intake.problem.tooMany', values: {most: maxAccused}}})
  for (const name of names.slice(0, maxAccused)) {
    const found = await resolveOfficialByName({db, provinceId, day: clock.today()}, name.slice(0, 240))
    if ('key' in found) problems.push({field: 'accused', message: found})
    else accused.set(found.officialId, found)
  }
  return {accused: [...accused.values()], problems}
}
