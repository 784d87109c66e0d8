import type {ApiCalls} from '../generated-client.ts'

export const callCommittee: ApiCalls = async () => {}
