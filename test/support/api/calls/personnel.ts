import type {ApiCalls} from '../generated-client.ts'

export const callPersonnel: ApiCalls = async () => {}
