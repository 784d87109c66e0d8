import type {Deps} from '#core'

export const loadJobRow = (deps: Deps, id: string) =>
  deps.db.selectFrom('job').selectAll().where('id', '=', id).executeTakeFirstOrThrow()

export const withClockAnHourAhead = (deps: Deps): Deps => ({
  ...deps,
  clock: {...deps.clock, now: () => new Date(Date.now() + 3_600_000).toISOString()},
})
