// The optional modules, which an office can disable.
import type {Module, Reader} from '#core'
import type {Day} from '#thai'
import {readSetting} from './setting.store.ts'
import {type OptionalModule, optionalModules} from './setting.ts'

/**
 * The module that each optional module depends on. The Damrongtham centre needs `integrity`, to which it hands over
 * complaints against officials.
 */
export const moduleDependencies: Partial<Record<OptionalModule, OptionalModule>> = {
  quality: 'audit',
  damrongtham: 'integrity',
  development: 'duties',
  control: 'duties',
  privacy: 'duties',
}

/** Lists the modules that are disabled on a date, including those that depend on a disabled module. */
export async function listDisabledModules(db: Reader, day: Day): Promise<Module['name'][]> {
  const off = await readSetting(db, 'modules.off', day)
  return optionalModules.filter((name) => off.includes(name) || off.includes(moduleDependencies[name] ?? ''))
}
