import type {ApiRequest} from '#services/api'
import {unitDirectory} from './unit-directory.ts'

/** Lists the units that an API parameter can name, including the closed ones. */
export const loadUnitChoices = async ({deps}: ApiRequest) =>
  [...(await unitDirectory(deps.db)).values()].map(({id, label}) => ({value: id, label}))
