/** Builds tabs for the fiscal years with data, the requested year and the following year. */
export function buildFiscalYearTabs(path: string, current: number, known: readonly number[]) {
  const all = [...new Set([...known, current, Math.max(current, ...known) + (known.includes(current) ? 1 : 0)])]
  return all
    .sort((a, b) => b - a)
    .slice(0, 8)
    .map((year) => ({label: String(year), href: `${path}?year=${year}`, current: year === current}))
}
