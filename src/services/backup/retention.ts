// Names the files in the backup folder, and decides which of them are no longer needed.
import type {Day} from '#thai'

/**
 * Returns the file name suffix of a day's nth backup. The first has none, and the underscore makes later backups sort
 * after it.
 */
export const backupNumberSuffix = (number: number): string =>
  number === 1 ? '' : `_${String(number).padStart(2, '0')}`

export const dailyBackupName = (day: Day, number: number): string => `mukda-${day}${backupNumberSuffix(number)}.backup`

/** Returns the date in a name that `dailyBackupName` made, or null for any other name. */
export const dateOfBackup = (name: string): Day | null =>
  /^mukda-(\d{4}-\d\d-\d\d)(?:_\d{2,})?\.backup$/.exec(name)?.[1] ?? null

/** The highest number among a day's backups, or 0. A number is not used again, so that the highest is the newest. */
export const findLastBackupNumber = (names: readonly string[], day: Day): number =>
  Math.max(
    0,
    ...names.filter((name) => dateOfBackup(name) === day).map((name) => Number(/_(\d+)/.exec(name)?.[1] ?? 1)),
  )

export type BackupRetention = {days: number; months: number}

/**
 * Selects the backups to delete. All backups of the newest `days` days are kept, and the first backup of each of the
 * newest `months` months. Only days and months that have a backup count, so that a long shutdown expires nothing.
 * A backup that a wrong clock dated after today is kept and not counted.
 */
export function selectExpiredBackups(names: readonly string[], today: Day, {days, months}: BackupRetention): string[] {
  const backups = names.toSorted().flatMap((name) => {
    const day = dateOfBackup(name)
    return day !== null && day <= today ? {name, day} : []
  })
  const newestGroups = (count: number, periodOf: (day: Day) => string) =>
    [...Map.groupBy(backups, ({day}) => periodOf(day)).values()].reverse().slice(0, count)
  const daily = newestGroups(days, (day) => day).flat()
  const monthly = newestGroups(months, (day) => day.slice(0, 7)).map(([first]) => first)
  const retained = new Set([...daily, ...monthly])
  return backups.filter((backup) => !retained.has(backup)).map(({name}) => name)
}
