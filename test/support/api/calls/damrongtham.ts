import type {ApiCalls} from '../generated-client.ts'

export const callDamrongtham: ApiCalls = async () => {}
