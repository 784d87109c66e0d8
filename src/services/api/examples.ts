// Two example API clients that read all pages of a list. `site` is the installation's base URL.

export const curlExample = (site: string): string => `(
  next=/personnel/officials
  while [ -n "$next" ]; do
    page=$(curl -fsS -H "Authorization: Bearer $MUKDA_TOKEN" "${site}$next") || exit
    printf '%s' "$page" | jq -r '.items[] | [.name, .position, .unit] | @csv'
    next=$(printf '%s' "$page" | jq -r '.next // empty')
  done
)`

export const powerQueryExample = (site: string): string => `let
  Site = "${site}",
  Token = "mukda_...",
  Read = (path) => Json.Document(Web.Contents(Site & path, [Headers = [Authorization = "Bearer " & Token]])),
  Pages = List.Generate(
    () => Read("/personnel/officials"),
    each _ <> null,
    each if [next] = null then null else Read([next]),
    each [items]),
  Officials = Table.FromRecords(List.Combine(Pages))
in
  Officials`
