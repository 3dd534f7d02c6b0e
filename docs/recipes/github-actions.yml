# Reviews the plan of each pull request: is the spec right and safe, is the plan what it compiles to, and what changed since the branch began.
# Copy it to .github/workflows/replank.yml, comment.sh to scripts/replank-comment.sh, and say where spec and plan lie. For several migrations, copy
# the workflow for each, under a name of its own: what must not get in each other's way is told apart by that name.
name: replank
on:
  pull_request:
    # `edited`: the base may be another branch now. The job has no condition, as a job that is left out counts as one that passed.
    types: [opened, synchronize, reopened, edited]

permissions:
  actions: read          # what the upload of findings asks for in private repositories
  contents: read
  pull-requests: write   # the comment
  security-events: write # the findings beside the lines

# Two runs at once would write two comments.
concurrency:
  group: ${{ github.workflow }}-${{ github.event.pull_request.number }}
  cancel-in-progress: true

env:
  SPEC: migration.yaml
  PLAN: plan

jobs:
  review:
    runs-on: ubuntu-latest
    defaults:
      run:
        shell: bash
    steps:
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0
          persist-credentials: false

      # replank must be on the PATH: in the image of your runner, or by a step here that fetches your build of it and adds its folder to
      # $GITHUB_PATH. Everybody should have the same version: another one may write a plan otherwise.

      - name: Check the spec
        run: |
          # Once a migration is over and removed, there is nothing to check; a plan without its spec fails.
          if [ ! -e "$SPEC" ] && [ ! -e "$PLAN" ]; then
            echo "::warning::there is neither $SPEC nor $PLAN here: nothing is checked"
            exit 0
          fi
          replank check "$SPEC"

      - name: Write the findings as SARIF
        id: sarif
        if: success() || failure()
        run: |
          if [ ! -e "$SPEC" ]; then
            exit 0
          fi
          replank check "$SPEC" --format sarif 2> "$RUNNER_TEMP/replank.sarif" || [ "$?" -lt 64 ]
          echo written=yes >> "$GITHUB_OUTPUT"

      # Needs code scanning, which private repositories may not have: the annotations of the next step say the same.
      - name: Show them beside the lines
        if: (success() || failure()) && steps.sarif.outputs.written == 'yes'
        continue-on-error: true
        uses: github/codeql-action/upload-sarif@v3
        with:
          sarif_file: ${{ runner.temp }}/replank.sarif
          category: replank-${{ github.workflow }}

      # The annotations are this step's alone: it says what is wrong with the spec, too.
      - name: Verify that the plan is what the spec compiles to
        if: success() || failure()
        run: |
          if [ ! -e "$SPEC" ] && [ ! -e "$PLAN" ]; then
            exit 0
          fi
          replank verify "$PLAN" --spec "$SPEC" --format github

      # Only for a plan that has passed: nobody should sign the page of a stale one.
      - name: Write the plan as one page
        id: page
        run: |
          if [ -e "$PLAN" ]; then
            replank page "$PLAN" -o "$RUNNER_TEMP/plan.html"
            echo written=yes >> "$GITHUB_OUTPUT"
          fi

      # Inputs and `artifact-url` are those of action.yml in actions/upload-artifact. Where the upload fails, the comment has no link.
      - name: Upload the page
        id: upload
        if: steps.page.outputs.written == 'yes'
        continue-on-error: true
        uses: actions/upload-artifact@v4
        with:
          name: replank-page
          path: ${{ runner.temp }}/plan.html
          overwrite: true

      # What is checked out is the pull request merged into its base. Compared is the branch, the second parent, with where it began: what happened
      # in its base meanwhile is in neither, and both are commits that every clone has.
      - name: Say what changed
        if: success() || failure()
        env:
          REPLANK_PAGE_URL: ${{ steps.upload.outputs.artifact-url }}
        run: |
          head=$(git rev-parse HEAD^2)
          base=$(git merge-base HEAD^1 HEAD^2)
          bash scripts/replank-comment.sh "$base" "$head" "$SPEC" "$PLAN" > "$RUNNER_TEMP/comment.md"
          cat "$RUNNER_TEMP/comment.md" >> "$GITHUB_STEP_SUMMARY"

      # A pull request from another repository may not write comments: its reviewers find the same in the summary of the run.
      - name: Keep one comment up to date
        if: (success() || failure()) && github.event.pull_request.head.repo.full_name == github.repository
        env:
          GH_TOKEN: ${{ github.token }}
          NUMBER: ${{ github.event.pull_request.number }}
        run: |
          # Empty where the step before could not tell: it has failed, and a guess is no comment.
          if [ ! -s "$RUNNER_TEMP/comment.md" ]; then
            exit 0
          fi
          marker=$(head -n 1 "$RUNNER_TEMP/comment.md")
          comments="repos/$GITHUB_REPOSITORY/issues/$NUMBER/comments"
          ids=$(gh api --paginate "$comments" --jq ".[] | select(.user.type == \"Bot\" and (.body | startswith(\"$marker\"))) | .id")
          if [ -n "$ids" ]; then
            gh api --method PATCH "repos/$GITHUB_REPOSITORY/issues/comments/${ids%%$'\n'*}" -F body=@"$RUNNER_TEMP/comment.md" > /dev/null
          elif git --literal-pathspecs diff --quiet "$(git merge-base HEAD^1 HEAD^2)" HEAD^2 -- "$SPEC" "$PLAN"; then
            echo "the branch touches neither $SPEC nor $PLAN: no comment"
          else
            gh api --method POST "$comments" -F body=@"$RUNNER_TEMP/comment.md" > /dev/null
          fi
