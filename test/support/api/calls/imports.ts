import type {ApiCalls} from '../generated-client.ts'

export const callImports: ApiCalls = async () => {}
