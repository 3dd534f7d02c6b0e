# Reviews the plan of each merge request: is the spec right and safe, is the plan what it compiles to, and what changed since the branch began.
# Include it in .gitlab-ci.yml, copy comment.sh to scripts/replank-comment.sh, and say where spec and plan lie. The image must have replank, bash,
# git, curl and jq; the script itself asks for no more than sh. For several migrations, have a job for each, under a
# name of its own.
#
# The note needs REPLANK_TOKEN, a masked variable with a token of scope `api` whose role may write notes (Reporter or above); without it the same lies in
# replank-review/comment.md, among the artifacts. README.md says who can read such a variable.
replank:
  stage: test
  rules:
    - if: $CI_PIPELINE_SOURCE == "merge_request_event"
  # Two jobs at once would write two notes; one that is overtaken need not end.
  resource_group: replank-$CI_MERGE_REQUEST_IID
  interruptible: true
  variables:
    GIT_DEPTH: "0"
    SPEC: migration.yaml
    PLAN: plan
  script:
    # What fails is told at the end, when the note is written. Results come into the work tree last: a branch may bring links of any name.
    - failed=0
    - results=$(mktemp -d)
    - |
      # Once a migration is over and removed, there is nothing to check; a plan without its spec fails.
      if [ ! -e "$SPEC" ] && [ ! -e "$PLAN" ]; then
        echo "there is neither $SPEC nor $PLAN here: nothing is checked"
      else
        replank check "$SPEC" || failed=$?
        if [ "$failed" = 0 ]; then replank verify "$PLAN" --spec "$SPEC" || failed=$?; fi
        # Only for a plan that has passed: nobody should sign the page of a stale one.
        if [ "$failed" = 0 ]; then replank page "$PLAN" -o "$results/plan.html" || failed=$?; fi
        if [ "$failed" = 0 ]; then export REPLANK_PAGE_URL="$CI_JOB_URL/artifacts/file/replank-review/plan.html"; fi
        replank check "$SPEC" --format sarif 2> "$results/replank.sarif" || true
      fi
    - |
      # In pipelines of merged results the work tree holds what the target branch did meanwhile: the branch itself is compared.
      base=$CI_MERGE_REQUEST_DIFF_BASE_SHA
      head=${CI_MERGE_REQUEST_SOURCE_BRANCH_SHA:-$CI_COMMIT_SHA}
      # GitLab takes notes of a million characters.
      REPLANK_BUDGET=900000 bash scripts/replank-comment.sh "$base" "$head" "$SPEC" "$PLAN" > "$results/comment.md" || {
        [ "$failed" != 0 ] || failed=1
        rm -f "$results/comment.md"
      }
    - |
      rm -rf replank-review
      mkdir replank-review
      cp -r "$results/." replank-review
    - |
      # On standard input, so that the token stands in no list of processes.
      call() {
        printf 'header = "PRIVATE-TOKEN: %s"\n' "$REPLANK_TOKEN" | curl --fail --silent --show-error --config - "$@"
      }
      # Updates the note of before, or writes one. Each failure ends it, as where it is called the shell itself goes on.
      post() {
        notes="$CI_API_V4_URL/projects/$CI_MERGE_REQUEST_PROJECT_ID/merge_requests/$CI_MERGE_REQUEST_IID/notes"
        marker=$(head -n 1 "$results/comment.md")
        user=$(call "$CI_API_V4_URL/user") || return 1
        own=$(printf '%s' "$user" | jq -er .id) || return 1
        id=''
        page=1
        while [ -z "$id" ] && [ "$page" -le 50 ]; do
          found=$(call "$notes?per_page=100&sort=asc&page=$page") || return 1
          if [ "$(printf '%s' "$found" | jq length)" = 0 ]; then break; fi
          id=$(printf '%s' "$found" | jq -r --arg marker "$marker" --argjson own "$own" \
            '[.[] | select(.author.id == $own and (.body | startswith($marker))) | .id][0] // empty') || return 1
          page=$((page + 1))
        done
        if [ -n "$id" ]; then
          call --request PUT --data-urlencode "body@$results/comment.md" "$notes/$id" > /dev/null
        elif git --literal-pathspecs diff --quiet "$base" "$head" -- "$SPEC" "$PLAN"; then
          echo "the branch touches neither $SPEC nor $PLAN: no note"
        else
          call --request POST --data-urlencode "body@$results/comment.md" "$notes" > /dev/null
        fi
      }
      if [ -n "${REPLANK_TOKEN:-}" ] && [ -s "$results/comment.md" ]; then
        post || echo "the note was not written (has REPLANK_TOKEN expired, or may it not write notes?): it lies in replank-review/comment.md"
      fi
    - exit "$failed"
  artifacts:
    when: always
    paths: [replank-review]
