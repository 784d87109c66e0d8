export async function developmentDemo(_parts: unknown): Promise<void> {}
